import { useToday } from "../../app/now";
import { LinkButton } from "../../components/LinkButton";
import { shortDay } from "../../lib/dates";
import { useTerms } from "./api";
import { renewalLink } from "./renewal";
import "../../components/days.css";

/** Lists the communities whose committee's term ends soon and whose election has not started. */
export function ExpiringTerms({ filter }: { filter: { unit?: string } }) {
  const today = useToday();
  const terms = useTerms(filter).data?.items ?? [];
  const soon = terms.filter((t) => t.soon);
  const mine = soon.filter((t) => t.may).map((t) => t.community);
  if (soon.length === 0) {
    return null;
  }
  return (
    <section className="panel panel-pad stack" aria-labelledby="ending-title">
      <div className="row">
        <h2 id="ending-title" className="grow">
          任期将满，尚未部署换届 <span className="muted num">{soon.length} 个社区</span>
        </h2>
        {mine.length > 0 && (
          <LinkButton to={renewalLink(mine)} type="primary">
            发起换届工作
          </LinkButton>
        )}
      </div>
      <ul className="ending">
        {soon.map((t) => (
          <li key={t.community}>
            {t.name}{" "}
            <span className={`num ${(t.ends ?? "") < today ? "day-risk" : "muted"}`}>
              {shortDay(t.ends)}
              {(t.ends ?? "") < today ? "已届满" : "届满"}
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}

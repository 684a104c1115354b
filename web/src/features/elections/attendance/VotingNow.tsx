import { Link } from "react-router";
import { grouped } from "../../../lib/votes";
import { share } from "../days";
import { Bar } from "./Attendance";
import { useVoting } from "./api";
import "./attendance.css";

/** Shows the turnout of the communities that are voting now. Hidden on other days. A partial view has no sum. */
export function VotingNow({ filter }: { filter: { unit?: string } }) {
  const now = useVoting(filter).data;
  if (!now || now.communities.length === 0) {
    return null;
  }
  const silent = now.communities.filter((c) => c.came === 0).length;
  return (
    <section className="panel panel-pad stack" aria-labelledby="voting-title">
      <h2 id="voting-title">
        正在投票 <span className="muted num">{now.communities.length} 个社区</span>
      </h2>
      {!now.partial && (
        <p>
          已领票 <strong className="num came-sum">{grouped(now.came)}</strong> 张
          {silent > 0 && <span className="muted">；{silent} 个社区尚未登记领票</span>}
        </p>
      )}
      <ul className="came-groups">
        {now.communities.map((c) => (
          <li key={c.number}>
            <Link to={`/elections/${encodeURIComponent(c.number)}`}>{c.title}</Link>
            <Bar part={c.came} whole={c.voters} />
            <span className="num">
              {grouped(c.came)} / {grouped(c.voters)} <span className="muted">{share(c.came, c.voters)}</span>
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}

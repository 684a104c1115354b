import { Link } from "react-router";
import { Failure } from "../../../components/Loaded";
import { formatYuan } from "../../../lib/money";
import { useContractsToReview } from "./api";

/** Lists on the desk the contracts that await the user's review. */
export default function DeskReviews() {
  const query = useContractsToReview();
  if (query.error) {
    return <Failure error={query.error} onRetry={() => query.refetch()} />;
  }
  if (!query.data?.length) {
    return null;
  }
  return (
    <section className="panel panel-pad stack" aria-label="等待复核的合同">
      <h2>
        等待复核的合同 <span className="count num">{query.data.length}</span>
      </h2>
      <ul className="stack">
        {query.data.map((c) => (
          <li key={c.id}>
            <Link to={`/contracts/${encodeURIComponent(c.id)}`}>{c.title}</Link>
            <p className="muted">
              {c.buyer} · {c.number} · {c.provider} · <span className="num">{formatYuan(c.price)} 元</span>
            </p>
          </li>
        ))}
      </ul>
    </section>
  );
}

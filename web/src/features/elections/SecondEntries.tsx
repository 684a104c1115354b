import { Link } from "react-router";
import { useVoting } from "./attendance/api";

/** Lists on the desk the count sheets that somebody else has entered once, and that the user may enter again. */
export default function SecondEntries() {
  const waiting = useVoting({}).data?.communities.filter((c) => c.second_entries) ?? [];
  if (waiting.length === 0) {
    return null;
  }
  return (
    <section className="panel panel-pad stack" aria-label="等第二人录入的计票单">
      <h2>等第二人录入的计票单</h2>
      <ul className="stack">
        {waiting.map((c) => (
          <li key={c.number}>
            <Link to={`/elections/${encodeURIComponent(c.number)}`}>{c.title}</Link>
            <p className="muted">{c.second_entries?.join("、")}</p>
          </li>
        ))}
      </ul>
    </section>
  );
}

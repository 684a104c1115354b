import { Link } from "react-router";
import { useDuties } from "./api";

/** Lists on the desk the votes in which the user is named to take ballots at the door or to enter paper ballots. */
export default function DeskDuties() {
  const query = useDuties();
  if (!query.data?.items.length) {
    return null;
  }
  return (
    <section className="panel panel-pad stack" aria-label="请您协助的表决">
      <h2>请您协助的表决</h2>
      <ul className="stack">
        {query.data.items.map((duty) => (
          <li key={duty.page}>
            <Link to={duty.page}>
              {duty.work}：{duty.title}
            </Link>
            {!duty.open && <span className="muted">（表决还没有开始）</span>}
          </li>
        ))}
      </ul>
    </section>
  );
}

import { Link } from "react-router";
import type { Setup } from "../postTypes";
import "../setup.css";

type People = NonNullable<Setup["items"][number]["unreached"]>;

/** The people whom no reminder reaches outside the console, by reason. Each name opens the contact of the account. */
export function Unreached({ people }: { people: People }) {
  const reasons = [...new Set(people.map((p) => p.why))];
  return (
    <>
      {reasons.map((why) => {
        const these = people.filter((p) => p.why === why).sort((a, b) => a.unit.localeCompare(b.unit, "zh"));
        return (
          <details key={why} className="staff-part" open={people.length <= 12}>
            <summary>
              {why}：{these.length} 人
            </summary>
            <p className="vacant-units setup-scroll">
              {these.map((p) => (
                <span key={p.user}>
                  <Link to={`/admin/users?text=${p.user}&user=${p.user}`} state={{ contactOf: p.user }}>
                    {p.name}
                  </Link>{" "}
                  <span className="muted">{p.unit}</span>
                </span>
              ))}
            </p>
          </details>
        );
      })}
      <p className="muted">
        请点击姓名填写联系方式；人数较多时，可在人员表中填写后重新<Link to="/admin/staff">批量导入</Link>。
      </p>
    </>
  );
}

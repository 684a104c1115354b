import { RightOutlined } from "@ant-design/icons";
import { Link } from "react-router";
import type { Briefing } from "../../api/types";
import { type Day, daysBetween, shortDay } from "../../lib/dates";
import type { LinkOf } from "./links";

const mostShown = 7;

/** The first cases that fall due in the coming week, by title. */
export function Coming({ of: { coming, today }, link }: { of: Briefing; link: LinkOf }) {
  return (
    <section className="panel briefing-coming" aria-labelledby="briefing-coming">
      <header>
        <h2 id="briefing-coming">7 天内到期</h2>
        {coming.length > 0 && (
          <Link to={link({ measure: "soon" })}>
            全部 {coming.length} 件 <RightOutlined aria-hidden />
          </Link>
        )}
      </header>
      {coming.length === 0 && <p className="muted">7 天内没有到期的办件。</p>}
      <ul>
        {coming.slice(0, mostShown).map((c, i) => (
          <li key={c.case}>
            <Link to={`/cases/${encodeURIComponent(c.case)}`}>
              {c.day === coming[i - 1]?.day ? <span /> : <DueDay day={c.day} today={today} />}
              <span>{c.title}</span>
              <span className="muted">{c.unit_name}</span>
            </Link>
          </li>
        ))}
      </ul>
    </section>
  );
}

function DueDay({ day, today }: { day: Day; today: Day }) {
  const near = ["今天", "明天"][daysBetween(today, day)];
  if (!near) {
    return <span className="muted">{shortDay(day)}</span>;
  }
  return <strong className="text-soon">{shortDay(day).replace(/^[^（]+/, near)}</strong>;
}

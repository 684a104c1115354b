import { CheckCircleOutlined } from "@ant-design/icons";
import { Link } from "react-router";
import type { RemindedCase } from "../../api/types";
import { Person } from "../../components/Person";

const shownRows = 6;

const rungs: Record<RemindedCase["rung"], { label: string; tag: string }> = {
  red: { label: "红牌", tag: "tag-red" },
  escalate: { label: "已上报", tag: "tag-red" },
  due: { label: "到期提醒", tag: "tag-yellow" },
  yellow: { label: "黄牌", tag: "tag-yellow" },
  early: { label: "提前提醒", tag: "tag-grey" },
};

const counted = (n: number, noun: string) => `${n} ${noun}${n === 1 ? "" : "s"}`;

const countReminders = (cases: RemindedCase[]) => cases.reduce((sum, c) => sum + c.reminders, 0);

interface Props {
  days: number;
  cases: RemindedCase[];
  english?: boolean;
}

/** Says how far the clock has moved, and which cases have sent reminders meanwhile. */
export function JumpOutcome({ days, cases, english }: Props) {
  const reminders = countReminders(cases);
  const others = cases.slice(shownRows);
  const red = cases.filter((c) => c.rung === "red").length;
  const escalated = cases.filter((c) => c.rung === "escalate").length;
  const soon = cases.length - red - escalated;

  return (
    <>
      <div className="demo-note-head">
        <CheckCircleOutlined aria-hidden />
        <h2>
          已快进{days > 0 && ` ${days} 天`}，{reminders > 0 ? `发出 ${reminders} 次提醒` : "未发出提醒"}
        </h2>
        {cases.length > 0 && (
          <p>
            涉及 {cases.length} 件：<b className="text-late">{red} 件亮红牌</b>，
            {escalated > 0 && `${escalated} 件上报上级，`}
            <b className="text-soon">{soon} 件临近期限</b>。
          </p>
        )}
        {english && (
          <p lang="en" className="muted">
            {days > 0 ? `${counted(days, "day")} on` : "Later today"}: {counted(reminders, "reminder")} sent, {red}{" "}
            newly late, {escalated > 0 && `${escalated} escalated, `}
            {soon} due soon.
          </p>
        )}
      </div>
      <ul className="demo-reminded">
        {cases.slice(0, shownRows).map((c) => (
          <li key={c.case}>
            <span className={`tag ${rungs[c.rung].tag}`}>{rungs[c.rung].label}</span>
            <Link to={`/cases/${encodeURIComponent(c.case)}`}>{c.title}</Link>
            {c.reminders > 0 && <Person name={c.who} />}
            <span className="muted">{c.reminders > 0 ? `${c.reminders} 次` : "未另发提醒"}</span>
          </li>
        ))}
      </ul>
      {others.length > 0 && (
        <p className="muted">
          另有 {others.length} 件，提醒 {countReminders(others)} 次
        </p>
      )}
    </>
  );
}

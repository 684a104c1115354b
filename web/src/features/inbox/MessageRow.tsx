import { Button } from "antd";
import { Link } from "react-router";
import type { Message } from "../../api/types";
import { features } from "../../app/features";
import { useToday } from "../../app/now";
import { ProcedureIcon } from "../../components/ProcedureIcon";
import { addDays, clockTime, type Day, dayOf, moment, plainDay } from "../../lib/dates";
import { caseLinkOf } from "./caseLink";

/** Where messages lead that are answered outside a case. */
const targets: Partial<Record<Message["kind"], string>> = {
  prepared: "/desk",
  returned: "/desk",
  review: "/ops",
  verify: "/admin/checks",
  system: "/systems",
  feedback: "/feedback?tab=waiting",
  feedback_answer: "/feedback?tab=own",
};

const tones: Partial<Record<Message["kind"], string>> = {
  red: "text-late",
  escalated: "text-late",
  yellow: "text-soon",
  due: "text-soon",
  urged: "text-soon",
  order: "text-soon",
};

function briefMoment(at: string, today: Day): string {
  const day = dayOf(at);
  if (day === today) {
    return clockTime(at);
  }
  return day === addDays(today, -1) ? "昨天" : plainDay(day);
}

/** One row of the bell: a case in its newest state, a digest, or a message about no case. */
export function MessageRow({ of, onRead, onClose }: { of: Message; onRead: () => void; onClose: () => void }) {
  const today = useToday();
  const { heading = of.subject, notes = [], lines = [], obsolete, more, procedure } = of.row ?? {};
  const target =
    of.page ??
    targets[of.kind] ??
    features.map((f) => f.messageTarget?.(of)).find(Boolean) ??
    caseLinkOf(obsolete ? { ...of, task: undefined } : of);
  const withoutYear = (text: string) => text.replace(new RegExp(`${today.slice(0, 4)}年(?=\\d+月\\d+日)`, "g"), "");
  const follow = () => {
    if (of.unread) {
      onRead();
    }
    onClose();
  };

  return (
    <li className={of.unread ? "message message-unread" : "message"}>
      <ProcedureIcon kind={procedure} tone={of.unread ? "pale" : "grey"} />
      <div className="message-body">
        {target ? (
          <Link to={target} className="message-subject row-link" onClick={follow}>
            {heading}
          </Link>
        ) : (
          <span className="message-subject">{heading}</span>
        )}
        {[...new Set(notes)].map((note, i) => (
          <p key={note} className={i === 0 ? "message-note" : "message-note message-earlier"} title={note}>
            {i === 0 && tones[of.kind] && !obsolete && <span className={tones[of.kind]}>{of.kind_title} · </span>}
            {withoutYear(note)}
          </p>
        ))}
        {lines.length > 0 && (
          <ul className="message-lines">
            {lines.map((line) => (
              <li key={`${line.case}${line.title}${line.note}`}>
                <Link
                  to={line.page ?? caseLinkOf({ case: line.case ?? "", kind: of.kind }) ?? "/desk"}
                  onClick={follow}
                >
                  {line.title}
                </Link>
                <span className="muted">{withoutYear(line.note)}</span>
              </li>
            ))}
            {more && <li className="muted">另有 {more} 件未列出</li>}
          </ul>
        )}
        {features
          .flatMap((f) => f.messageLinks?.(of) ?? [])
          .map(({ to, label, primary }) => (
            <Link key={to} to={to} onClick={follow}>
              <Button size="small" type={primary ? "primary" : "default"}>
                {label}
              </Button>
            </Link>
          ))}
      </div>
      <div className="message-side">
        <time dateTime={of.at} title={moment(of.at)}>
          {briefMoment(of.at, today)}
        </time>
        {of.unread && (
          <button
            type="button"
            className="message-read"
            title="标为已读"
            aria-label={`标为已读：${heading}`}
            onClick={onRead}
          />
        )}
      </div>
    </li>
  );
}

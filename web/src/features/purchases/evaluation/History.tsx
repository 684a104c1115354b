import { moment } from "../../../lib/dates";
import type { Member } from "./api";

/** The log of actions on the scoring links and the scores of the evaluation committee's members. */
export function History({ members }: { members: Member[] }) {
  const entries = members
    .flatMap((m) => m.history.map((e, i) => ({ ...e, member: m.name, key: `${m.name}:${i}` })))
    .sort((a, b) => Date.parse(a.at) - Date.parse(b.at));
  if (entries.length === 0) {
    return null;
  }
  return (
    <details>
      <summary>评分及人员更换记录</summary>
      <ul>
        {entries.map((e) => (
          <li key={e.key} className="pre">
            <span className="muted">{moment(e.at)}</span> {e.by} {e.what}
            {e.by !== e.member && `（${e.member}）`}
            {e.text && `：${e.text}`}
          </li>
        ))}
      </ul>
    </details>
  );
}

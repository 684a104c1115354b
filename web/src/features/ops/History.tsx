import type { Batch } from "../../api/types";
import { moment } from "../../lib/dates";

/** The history of an incident or a batch, the newest line first. */
export function History({ entries }: { entries: Batch["history"] }) {
  return (
    <ol className="incident-history">
      {[...entries].reverse().map((e, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: lines of a history have no other name
        <li key={entries.length - i}>
          <span className="muted num">{moment(e.at)}</span>
          <span className="pre">
            <strong>{e.by_name || "系统"}</strong> {e.text}
          </span>
        </li>
      ))}
    </ol>
  );
}

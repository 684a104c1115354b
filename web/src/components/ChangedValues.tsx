import type { Schemas } from "../api/types";
import "./corrections.css";

/** The wrong and the right values of a correction. */
export function ChangedValues({ changes }: { changes: Schemas["ProcedureChangedValue"][] }) {
  return (
    <ul className="changed-values">
      {changes.map((c, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the rows of namesakes have one title
        <li key={i} className={`${c.was}${c.now}`.includes("\n") ? "changed-lines" : undefined}>
          <span className="muted">{c.title}：</span>
          原为 <del className="pre">{c.was}</del> → 现为 <ins className="pre">{c.now}</ins>
        </li>
      ))}
    </ul>
  );
}

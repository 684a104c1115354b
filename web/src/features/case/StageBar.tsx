import { CheckOutlined, MinusOutlined } from "@ant-design/icons";
import type { CaseDetail } from "../../api/types";
import { segmentsOf } from "../../lib/stages";
import { segmentNote } from "./notes";

/** The stage bar: where the case is, and how many rounds each part has seen. */
export function StageBar({ detail }: { detail: CaseDetail }) {
  const segments = segmentsOf(
    detail.procedure.stages,
    detail.stages,
    detail.case.segment,
    !detail.case.closed_at ? "" : detail.case.state === "completed" ? "carried" : "cut",
    detail.tasks,
  );
  // A lot or a renewal begins where the case that it continues has left off.
  const continues = detail.family?.parent?.kind === detail.case.kind;
  const inherited = continues ? segments.findIndex((s) => s.stages.length > 0 || s.state === "now") : 0;
  // A purchase with lots leaves its last segments to them.
  const divided = detail.family?.children.some((c) => c.kind === detail.case.kind);
  const leftToChildren = (i: number) => divided && segments.slice(i).every((s) => s.state === "skipped");
  return (
    <ol className="stage-bar" aria-label="办理环节">
      {segments.map((s, i) => (
        <li
          key={s.title}
          className={`segment segment-${s.state}`}
          aria-current={s.state === "now" ? "step" : undefined}
        >
          <span className="segment-dot" aria-hidden>
            {s.state === "done" ? <CheckOutlined /> : s.state === "ended" ? <MinusOutlined /> : i + 1}
          </span>
          <span className="segment-title">
            {s.title}
            {s.rounds > 1 && <span className="tag tag-grey">第 {s.rounds} 轮</span>}
          </span>
          <span className="segment-note">
            {i < inherited ? "在原办件里办理" : leftToChildren(i) ? "在子办件里办理" : segmentNote(s, detail)}
          </span>
        </li>
      ))}
    </ol>
  );
}

import { CheckOutlined } from "@ant-design/icons";
import type { CaseProps } from "../../app/feature";
import { useCaseGraph } from "../flow/api";
import { shareDone } from "./progress";

const states: Record<string, string> = { done: "已完成", current: "进行中", ahead: "未开始" };
/** The states that the bar cannot show without words. */
const notes: Record<string, string> = { stopped: "在此环节结束", unneeded: "无需办理", unfinished: "未完成" };

/** The bar of a case's phases, filled as far as it has come. */
export function StageBar({ detail }: CaseProps) {
  const graph = useCaseGraph(detail.case.number).data;
  return (
    <ol className="stage-bar" aria-label="办理环节">
      {graph?.phases.map((phase) => (
        <li
          key={phase.name}
          className={`segment segment-${phase.state === "current" ? "now" : phase.state}`}
          aria-current={phase.state === "current" ? "step" : undefined}
        >
          <span className="segment-track" aria-hidden>
            <span style={{ width: `${shareDone(graph, phase) * 100}%` }} />
          </span>
          {phase.state === "done" && <CheckOutlined aria-hidden />}
          <span className="segment-title">{phase.name}</span>
          <span className={notes[phase.state ?? ""] ? "tag tag-grey" : "visually-hidden"}>
            {notes[phase.state ?? ""] ?? states[phase.state ?? ""]}
          </span>
        </li>
      ))}
    </ol>
  );
}

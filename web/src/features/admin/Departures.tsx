import { Checkbox } from "antd";
import type { StaffReport } from "../../api/types";

// When a newer staff spreadsheet is imported, a departure is a current appointment that the spreadsheet no longer has.

type Departure = NonNullable<StaffReport["departures"]>[number];

/** The departures that the import can end. */
export const endable = (report: StaffReport) => (report.departures ?? []).filter((d) => !d.stays);

function describe(d: Departure): string {
  const where = d.now ? `此人在表中的岗位为 ${d.now}` : "表中无此人或已注明离任";
  if (d.stays) {
    return `${where}。免去该岗位须经他人复核，请在「账号与岗位」中办理。`;
  }
  const successor = d.successor_name ? `待办移交${d.successor_name}。` : "无法确定接任人。";
  return `${where}。${d.twice ? "如不免去，该岗位将由两人同时担任。" : ""}${successor}`;
}

const workShown = 5;

function describeWork(work: string[]): string {
  const rest = work.length > workShown ? `等 ${work.length} 件` : "";
  return `在办事项：${work.slice(0, workShown).join("；")}${rest}。`;
}

/** Returns the request fields that end the departures with the ids `ends` and keep the others. */
export function endingFields(report: StaffReport, ends: string[]) {
  const kept = endable(report).filter((d) => !ends.includes(d.id));
  return { end_departures: String(ends.length > 0), keep_departures: kept.map((d) => d.id).join(",") };
}

interface Props {
  report: StaffReport;
  /** The ids of the ticked departures. */
  ends: string[];
  onEnds: (ends: string[]) => void;
}

/** Lists the departures, with a checkbox to end each appointment and one to end them all. */
export function Departures({ report, ends, onEnds }: Props) {
  const all = report.departures ?? [];
  const ids = endable(report).map((d) => d.id);
  if (all.length === 0) {
    return null;
  }
  return (
    <section className="stack">
      <h3>人员表所列单位中，有 {all.length} 个岗位的现任人员与表中不一致</h3>
      {ids.length > 0 && <p>勾选的岗位将在导入时免去，待办移交接任人；未勾选的岗位保持不变。</p>}
      <ul className="staff">
        {all.map((d) => (
          <li key={d.id}>
            <span>
              <Checkbox
                aria-label={`免去${d.name}的${d.unit_name} ${d.post}`}
                disabled={d.stays}
                checked={ends.includes(d.id)}
                onChange={(e) => onEnds(e.target.checked ? [...ends, d.id] : ends.filter((id) => id !== d.id))}
              >
                <strong>{d.name}</strong>
              </Checkbox>
            </span>
            <span>
              {d.unit_name} {d.post}
              <p className="muted">{describe(d)}</p>
              {d.work && <p>{describeWork(d.work)}</p>}
            </span>
          </li>
        ))}
      </ul>
      {ids.length > 1 && (
        <Checkbox
          checked={ends.length === ids.length}
          indeterminate={ends.length > 0 && ends.length < ids.length}
          onChange={(e) => onEnds(e.target.checked ? ids : [])}
        >
          全选 {ids.length} 个岗位（表中仅含部分人员时请勿全选）
        </Checkbox>
      )}
    </section>
  );
}

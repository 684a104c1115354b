import { Checkbox } from "antd";
import type { StaffReport } from "../../api/types";

type Departure = NonNullable<StaffReport["departures"]>[number];

/** The departures that the import can end. */
export const endable = (report: StaffReport) => (report.departures ?? []).filter((d) => !d.stays);

function describe(d: Departure): string {
  const where = d.now ? `表里现在是 ${d.now}` : "表里没有他，或者写着已经离任";
  if (d.stays) {
    return `${where}。免去这个岗位要第二个人复核，请在他的账号里办。`;
  }
  const successor = d.successor_name ? `待办交给${d.successor_name}。` : "看不出谁接任。";
  return `${where}。${d.twice ? "不免去就有两人同任。" : ""}${successor}`;
}

interface Props {
  report: StaffReport;
  ends: boolean;
  onEnds: (ends: boolean) => void;
}

/** The appointments that a newer table no longer has, and the one tick that ends them. */
export function Departures({ report, ends, onEnds }: Props) {
  const all = report.departures ?? [];
  const count = endable(report).length;
  if (all.length === 0) {
    return null;
  }
  return (
    <section className="stack">
      <h3>表里的单位有 {all.length} 个岗位和现在不一样</h3>
      <ul className="staff">
        {all.map((d) => (
          <li key={`${d.user} ${d.unit} ${d.post}`}>
            <strong>{d.name}</strong>
            <span>
              {d.unit_name} {d.post}
              <p className="muted">{describe(d)}</p>
            </span>
          </li>
        ))}
      </ul>
      {count > 0 && (
        <Checkbox checked={ends} onChange={(e) => onEnds(e.target.checked)}>
          免去这 {count} 个岗位，把待办交给接任的人（表里只写了一部分人的，不要勾选）
        </Checkbox>
      )}
    </section>
  );
}

import type { ReactNode } from "react";
import type { Case } from "../../api/types";
import { SortHead } from "../../components/SortHead";
import { useFilters } from "../../components/useFilters";
import { AmountCell, HolderCell, StartCell, StepCell, TimeLeftCell, TitleCell } from "./cells";
import type { CaseFilter } from "./filter";
import { TickBox } from "./TickBox";
import type { Ticks } from "./ticked";

interface Column {
  title: string;
  /** Its cells have the class `cases-<key>`. */
  key: string;
  width?: number;
  sort?: CaseFilter["sort"];
  render: (c: Case) => ReactNode;
}

const columns: Column[] = [
  { title: "办件", key: "title", render: (c) => <TitleCell of={c} /> },
  { title: "编号", key: "number", width: 136, render: (c) => c.number },
  { title: "环节", key: "step", width: 128, render: (c) => <StepCell of={c} /> },
  { title: "当前办理人", key: "holder", width: 248, render: (c) => <HolderCell of={c} /> },
  { title: "期限", key: "due", width: 132, sort: "due", render: (c) => <TimeLeftCell of={c} /> },
  { title: "发起", key: "started", width: 96, sort: "started", render: (c) => <StartCell of={c} /> },
  { title: "金额（元）", key: "amount", width: 120, sort: "amount", render: (c) => <AmountCell of={c} /> },
];

/** The list of cases, one line for each. On a phone the style sheet turns a row into a card. */
export function CaseTable({ rows, sort, ticks }: { rows: Case[]; sort: CaseFilter["sort"]; ticks?: Ticks }) {
  const [, set] = useFilters();
  return (
    <table className="list-table case-table">
      <thead>
        <tr>
          {ticks && (
            <th scope="col" style={{ width: 44 }}>
              <span className="visually-hidden">选择</span>
            </th>
          )}
          {columns.map(({ title, key, width, sort: by }) =>
            by ? (
              <SortHead
                key={key}
                label={title}
                width={width}
                right={key === "amount"}
                chosen={by === (sort ?? "due")}
                descending={by !== "due"}
                onChoose={() => set({ sort: by })}
              />
            ) : (
              <th key={key} scope="col" className={`cases-${key}`} style={{ width }}>
                {title}
              </th>
            ),
          )}
        </tr>
      </thead>
      <tbody>
        {rows.map((c) => (
          <tr key={c.number}>
            {ticks && (
              <td className="cases-tick">
                <TickBox number={c.number} ticks={ticks} />
              </td>
            )}
            {columns.map(({ key, render }) => (
              <td key={key} className={`cases-${key}`}>
                {render(c)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

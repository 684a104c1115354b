import { Button, Checkbox } from "antd";
import type { ReactNode } from "react";
import type { Contest } from "../../api/types";
import { PlainTable } from "../../components/PlainTable";
import {
  type Cell,
  type Draft,
  type Line,
  officeLines,
  papersLine,
  readCount,
  type SheetLayout,
  sumsOf,
  ways,
} from "./sheet";

interface Props {
  layout: SheetLayout;
  draft: Draft;
  /** Renders the input of a cell. */
  cell: (c: Cell) => ReactNode;
}

/** The cells of a line side by side, each below its label. */
export function Labelled({ line, cell }: { line: Line; cell: Props["cell"] }) {
  return (
    <div className="count-labelled">
      {line.cells.map((c) => (
        <div key={c.key}>
          <span aria-hidden>{c.heading ?? c.label}</span>
          {cell(c)}
        </div>
      ))}
    </div>
  );
}

/** The ballot papers of a station, with the difference between those issued and those returned. */
export function PapersGrid({ layout, draft, cell }: Props) {
  const [issued, returned] = [readCount(draft.cells.issued), readCount(draft.cells.returned)];
  const lost = issued === undefined || returned === undefined ? 0 : issued - returned;
  return (
    <div>
      <Labelled line={papersLine(layout)} cell={cell} />
      <p className="count-sums num">
        {lost > 0 && `有 ${lost} 张未收回`}
        {lost < 0 && <strong>收回选票比发出选票多 {-lost} 张</strong>}
      </p>
    </div>
  );
}

interface OfficeProps extends Props {
  contest: Contest;
  /** The ballot papers from which the votes are read, once they are typed. */
  papers?: number;
  onOthers: (women: boolean[]) => void;
}

/** The lines of one office, with their running sums. */
export function OfficeGrid({ layout, contest: c, draft, cell, papers, onOthers }: OfficeProps) {
  const lines = officeLines(layout, c, draft);
  const women = draft.others[c.office] ?? [];
  const total = (line: Line) => line.cells.reduce((sum, one) => sum + (readCount(draft.cells[one.key]) ?? 0), 0);
  const of = (kind: Line["kind"]) => lines.filter((l) => l.kind === kind);
  return (
    <fieldset className="count-office">
      <legend>{c.label}</legend>
      <PlainTable className="count-grid" titles={["姓名", ...ways.map(([, word]) => word), "合计"]}>
        {of("candidate").map((line) => (
          <tr key={line.name}>
            <th scope="row">{line.name}</th>
            {line.cells.map((one) => (
              <td key={one.key}>{cell(one)}</td>
            ))}
            <td className="num muted">{total(line)}</td>
          </tr>
        ))}
        {of("other").map((line, i) => (
          <tr key={line.cells[0]?.key}>
            {line.cells.map((one) => (
              <td key={one.key}>{cell(one)}</td>
            ))}
            <td colSpan={3}>
              <Checkbox
                checked={women[i]}
                onChange={(e) => onOthers(women.map((w, n) => (n === i ? e.target.checked : w)))}
              >
                女
              </Checkbox>
            </td>
          </tr>
        ))}
      </PlainTable>
      {of("rest").map((line) => (
        <Labelled key={line.name} line={line} cell={cell} />
      ))}
      <Sums contest={c} draft={draft} papers={papers} />
      {c.office !== "recalled" && (
        <div>
          <Button onClick={() => onOthers([...women, false])}>添加另选他人</Button>
        </div>
      )}
    </fieldset>
  );
}

function Sums({ contest, draft, papers }: Pick<OfficeProps, "contest" | "draft" | "papers">) {
  const { votes, marked, unexplained, excess } = sumsOf(contest, draft, papers);
  if (papers === undefined) {
    return <p className="count-sums num">赞成合计 {votes} 票</p>;
  }
  if (marked < 0) {
    return (
      <p className="count-sums num">
        <strong>无效票和弃权票比收回的选票多 {-marked} 张</strong>
      </p>
    );
  }
  return (
    <p className="count-sums num">
      赞成合计 {votes} 票；扣除无效票、弃权票后，选票共 {marked} 张。
      {unexplained > 0 && <strong>尚有 {unexplained} 张未计入</strong>}
      {excess > 0 && <strong>赞成票超出上限 {excess} 票</strong>}
    </p>
  );
}

import { Checkbox } from "antd";
import type { ReactNode } from "react";
import type { CountSheetView, ElectionBallot } from "../../api/types";
import { mixableBoxes } from "./mixing";
import { Labelled } from "./SheetGrid";
import { boxKey, boxLine, type Cell, type Draft, readCount } from "./sheet";
import { isOverfull } from "./sheetTotals";

interface Props {
  ballot: ElectionBallot;
  host: CountSheetView;
  draft: Draft;
  /** Renders the input of a cell. */
  cell: (c: Cell) => ReactNode;
  onChange: (boxes: string[]) => void;
}

/** The boxes whose ballot papers are mixed with those of a station, each with the papers that it issued and returned. */
export function MixedBoxes({ ballot, host, draft, cell, onChange }: Props) {
  const boxes = mixableBoxes(ballot, host);
  if (boxes.length === 0) {
    return null;
  }

  const isChosen = (station: string) => draft.boxes?.includes(station) ?? false;
  const choose = (station: string, checked: boolean) =>
    onChange(boxes.map((b) => b.station).filter((name) => (name === station ? checked : isChosen(name))));
  return (
    <fieldset className="count-office">
      <legend>混合计票的票箱</legend>
      <p className="muted">各票箱分别填写发出、收回的张数，得票填写混合后的合计。</p>
      {boxes.map((box) => (
        <div key={box.station}>
          <Checkbox checked={isChosen(box.station)} onChange={(e) => choose(box.station, e.target.checked)}>
            {box.station}
          </Checkbox>
          {isChosen(box.station) && <Labelled line={boxLine(ballot, box.station)} cell={cell} />}
          {isChosen(box.station) && isOverfull(box, readCount(draft.cells[boxKey(box.station, "returned")])) && (
            <p className="count-sums">
              <strong>收回的选票多于公布的选民人数，该票箱不计票。请封存其选票，不得混合。</strong>
            </p>
          )}
        </div>
      ))}
    </fieldset>
  );
}

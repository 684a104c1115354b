import type { FormWidgetProps } from "../../../app/feature";
import { Loaded } from "../../../components/Loaded";
import { type Sheet, useEvaluation } from "./api";
import { MarksGrid } from "./MarksGrid";
import { rowsOfSheets, withCorrectedMarks } from "./sheets";
import "./evaluation.css";

/** The widget `marks`: the score sheets of a report that has been sent, whose marks are corrected one by one. */
export default function MarksWidget({ id, value, onChange, number = "" }: FormWidgetProps) {
  const sheets = (Array.isArray(value) ? value : []) as Sheet[];
  return (
    <div id={id} className="eval form-wide">
      <Loaded query={useEvaluation(number)}>
        {({ standings }) =>
          standings ? (
            <MarksGrid
              criteria={standings.criteria}
              rows={rowsOfSheets(sheets, standings.criteria)}
              onChange={(rows) => onChange(withCorrectedMarks(sheets, standings.criteria, rows))}
            />
          ) : (
            <p className="muted">评审结果尚未提交，请在评审待办中修改。</p>
          )
        }
      </Loaded>
    </div>
  );
}

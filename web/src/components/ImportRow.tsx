import { WarningOutlined } from "@ant-design/icons";
import { Checkbox, Input, Select } from "antd";
import { useRef, useState } from "react";
import type { components } from "../api/schema";
import type { Question } from "../api/types";
import type { Answers } from "./Questions";

type S = components["schemas"];

/** The answer that leaves a column, a row or a sheet out. */
export const notImported = "none";

interface Props {
  row: S["GridRow"];
  sheet: S["GridSheet"];
  /** The tab key enters the table in this row. */
  first: boolean;
  /** What the server has assumed about this row where the file says nothing. The user can change it. */
  questions: Question[];
  answers: Answers;
  onAnswer: (id: string, value?: string) => void;
}

/** One row in the preview of a spreadsheet import, with editable cells and a checkbox that leaves the row out. */
export function ImportRow({ row, sheet, first, questions, answers, onAnswer }: Props) {
  const removed = answers[row.id] === notImported;
  const skipped = row.state === "left" || answers[sheet.id] === notImported;
  return (
    <tr className={`import-${skipped ? "left" : row.state}`}>
      <th scope="row" className="num">
        <Checkbox
          aria-label={`导入第 ${row.row} 行`}
          checked={!removed && !skipped}
          disabled={skipped && !removed}
          onChange={(e) => onAnswer(row.id, e.target.checked ? undefined : notImported)}
        >
          {row.row}
        </Checkbox>
      </th>
      {sheet.columns.map((column, n) => {
        const id = `${row.id}:${column.key}`;
        const marked = row.marks?.some((m) => m.column === column.key) ?? false;
        const classes = [
          marked && "import-marked",
          id in answers && "import-changed",
          column.meaning === notImported && "import-unused",
        ];
        return (
          <td key={column.key} className={classes.filter(Boolean).join(" ")}>
            <Cell
              label={`第 ${row.row} 行的${column.head}`}
              text={row.cells[n] ?? ""}
              tabStop={marked || (first && n === 0)}
              onChange={(text) => onAnswer(id, text)}
            />
          </td>
        );
      })}
      <td className="import-result">
        {row.marks?.map((m) => (
          <p key={`${m.column}:${m.text}`} className="import-mark">
            <WarningOutlined aria-hidden /> {row.state === "bad" && <strong>无法导入 </strong>}
            {m.text}
          </p>
        ))}
        {[...new Set(row.result)].map((text) => (
          <span key={text} className="import-tag">
            {text}
          </span>
        ))}
        {questions.map((q) => (
          <RowChoice key={q.id} question={q} sheet={sheet} onChoose={(value) => onAnswer(q.id, value)} />
        ))}
      </td>
    </tr>
  );
}

/** The choices of an assumption within a row. Choosing the one that holds confirms it. */
function RowChoice(p: { question: Question; sheet: S["GridSheet"]; onChoose: (value: string) => void }) {
  const { question, sheet, onChoose } = p;
  const alike = () => sheet.rows.filter((row) => row.questions?.includes(question.id)).length;
  return (
    <Select
      aria-label={question.text}
      size="small"
      popupMatchSelectWidth={false}
      value={question.answer}
      options={question.choices}
      onSelect={onChoose}
      popupRender={(menu) => (
        <>
          {menu}
          {alike() > 1 && <p className="import-alike muted">存在相同问题的 {alike()} 行将一并修改</p>}
        </>
      )}
    />
  );
}

/** A text that the server has masked or shortened cannot be edited in part. */
const isIncomplete = (text: string) => text.includes("********") || text.endsWith("…");

/** A cell that turns into a field when it is pressed. Enter or leaving the field keeps the text, Escape drops it. */
function Cell(p: { label: string; text: string; tabStop: boolean; onChange: (text: string) => void }) {
  const { label, text, tabStop, onChange } = p;
  const [typed, setTyped] = useState<string>();
  const button = useRef<HTMLButtonElement>(null);
  const dropped = useRef(false);
  const start = isIncomplete(text) ? "" : text;
  return (
    <>
      <button
        ref={button}
        type="button"
        tabIndex={tabStop ? 0 : -1}
        aria-label={`修改${label}：${text || "空"}`}
        title={text}
        onClick={() => {
          dropped.current = false;
          setTyped(start);
        }}
      >
        {text}
      </button>
      {typed !== undefined && (
        <Input.TextArea
          autoFocus
          autoSize={{ maxRows: 6 }}
          aria-label={label}
          placeholder={isIncomplete(text) ? "请重新填写完整内容" : undefined}
          value={typed}
          onFocus={(e) => e.target.select()}
          onChange={(e) => setTyped(e.target.value)}
          onKeyDown={(e) => {
            if ((e.key === "Enter" || e.key === "Escape") && !e.nativeEvent.isComposing) {
              e.preventDefault();
              dropped.current = e.key === "Escape";
              button.current?.focus();
            }
          }}
          onBlur={() => {
            setTyped(undefined);
            if (!dropped.current && typed !== start) {
              onChange(typed);
            }
          }}
        />
      )}
    </>
  );
}

import { UploadOutlined } from "@ant-design/icons";
import { Alert, Button, Checkbox } from "antd";
import { Fragment, type ReactNode, useEffect, useEffectEvent, useRef, useState } from "react";
import { errorMessage } from "../api/errors";
import { FileButton } from "./FileButton";
import { ImportGrid } from "./ImportGrid";
import { notImported } from "./ImportRow";
import { carriedOver, lostEdits } from "./importEdits";
import { shownAssumptions } from "./importQuestions";
import { type Answers, Assumptions, Questions } from "./Questions";
import { type Summary, TableSummary } from "./TableSummary";
import { type CheckFile, useImportReading } from "./useImportReading";

/**
 * An uploaded spreadsheet with the user's answers, which are edits of the preview and replies to the server's
 * questions.
 */
export interface Upload {
  file: File;
  answers: Answers;
  /** The file is added to what is stored, and does not replace it. */
  add: boolean;
}

/** An upload with the server's report on it. No question is open, and nothing is stored yet. */
export interface CheckedFile<R> extends Upload {
  report: R;
  onDone: () => void;
}

interface Props<R> {
  title: string;
  hint: string;
  /** Of the field for the file. */
  label: string;
  /** Where the tables are to fill in. */
  tables: ReactNode;
  /** Another source of a table than the user's disk. It passes its file on, or nothing to discard the report. */
  source?: (choose: (file?: File) => void) => ReactNode;
  /** The label of the choice to add the file to what is stored. Absent: there is no such choice. */
  adding?: string;
  check: CheckFile<R>;
  /** Stands for the stored data on which a report depends. When it changes, the chosen file is checked again. */
  basis?: string;
  /** The totals and the button that stores the file. */
  children: (brought: CheckedFile<R>) => ReactNode;
}

/**
 * Uploads a spreadsheet for a dry run, and shows it as a preview that the user edits. Each change is an answer, with which
 * the server reads the file again. The import is stored only after the user confirms it.
 */
export function FileImport<R extends Summary>({
  title,
  hint,
  label,
  tables,
  source,
  adding,
  check,
  basis,
  children,
}: Props<R>) {
  const { read, setRead, answers, isReading, error, send, reset } = useImportReading(check);
  const [add, setAdd] = useState(false);
  const [lost, setLost] = useState<[id: string, text: string][]>([]);
  const [doneWithout, setDoneWithout] = useState("");
  // The last preview is kept until the next file has been read, so that its edits outlast a file that is refused.
  const earlier = useRef<typeof read>(undefined);
  const questions = read?.report.questions ?? [];
  const assumed = shownAssumptions(read?.report.assumed ?? [], read?.answers ?? {});
  const answered = questions.every((q) => q.answer);
  const unread = read ? describeUnread(read.report, answers) : "";
  const replaces = Boolean(adding) && !add;
  const choose = (file: File) => {
    setDoneWithout("");
    const before = read ? { ...read, answers } : earlier.current;
    earlier.current = before;
    setRead(undefined);
    const onSuccess = (next: NonNullable<typeof read>) => {
      const gone = lostEdits(before ?? next, next);
      earlier.current = undefined;
      setLost([...gone]);
      setRead({ ...next, answers: Object.fromEntries(Object.entries(next.answers).filter(([id]) => !gone.has(id))) });
    };
    const carried = carriedOver(before?.answers ?? {}, before?.file.name === file.name);
    send({ file, add, answers: carried }, onSuccess);
  };
  const answer = (id: string, value?: string) => {
    const { [id]: _, ...others } = answers;
    if (read) {
      send({ file: read.file, add, answers: value === undefined ? others : { ...others, [id]: value } });
    }
  };
  const checkAgain = useEffectEvent(() => {
    if (read) {
      send({ file: read.file, add, answers });
    }
  });
  useEffect(() => {
    if (basis !== undefined) {
      checkAgain();
    }
  }, [basis]);
  const done = () => {
    reset();
    setAdd(false);
  };
  return (
    <section className="panel panel-pad stack" aria-labelledby="import-title">
      <h2 id="import-title">{title}</h2>
      <p className="muted">{read ? "系统已识别各列含义，如有误可点击列或单元格修改。确认前不保存任何内容。" : hint}</p>
      <div className="row">
        <FileButton
          type={read ? "default" : "primary"}
          icon={<UploadOutlined aria-hidden />}
          loading={isReading}
          accept=".xlsx,.xlsm,.xls,.et,.csv,.tsv,.txt,.htm,.html,.xml"
          label={label}
          onFile={choose}
        >
          选择文件核对
        </FileButton>
        {tables}
      </div>
      {source?.((file) => (file ? choose(file) : setRead(undefined)))}
      {adding && (
        <Checkbox
          checked={add}
          disabled={isReading}
          onChange={({ target: { checked } }) => {
            setAdd(checked);
            if (read) {
              send({ file: read.file, answers, add: checked });
            }
          }}
        >
          {adding}
        </Checkbox>
      )}
      {error && <Alert type="warning" showIcon title={errorMessage(error)} />}
      {read && (
        <Fragment key={read.file.name + read.file.lastModified}>
          <div className="row">
            <h3 className="grow">核对：{read.file.name}</h3>
            {Object.keys(answers).length > 0 && (
              <Button type="link" onClick={() => send({ file: read.file, add, answers: {} })}>
                撤销全部修改
              </Button>
            )}
          </div>
          {lost.length > 0 && (
            <Alert
              type="warning"
              showIcon
              title={`文件已变更，您先前的 ${lost.length} 处修改不再适用（按原行号列出），如有需要请重新修改`}
              description={lost.map(([id, text]) => <div key={id}>{text}</div>)}
            />
          )}
          <Questions questions={questions} answers={answers} onAnswer={answer} />
          {answered && (
            <Assumptions questions={aboutTheFile(read.report, assumed)} answers={answers} onAnswer={answer} />
          )}
          <ImportGrid grid={read.report.grid} assumed={assumed} answers={answers} onAnswer={answer} />
          {unread && (
            <Alert
              type="warning"
              showIcon
              title={`${unread}未读取，不会导入。如需导入，请在对应页签中选择各列的含义`}
              description={
                replaces && (
                  <Checkbox
                    checked={doneWithout === unread}
                    onChange={(e) => setDoneWithout(e.target.checked ? unread : "")}
                  >
                    忽略这些行并整体替换（仅在这些行中出现的现有人员将被移除）
                  </Checkbox>
                )
              }
            />
          )}
          {answered && (
            <fieldset
              className="import-confirm stack"
              aria-live="polite"
              disabled={isReading || read.add !== add || (replaces && unread !== "" && doneWithout !== unread)}
            >
              <TableSummary name={read.file.name} of={read.report} />
              {children({ ...read, onDone: done })}
            </fieldset>
          )}
          {Object.keys(answers).length > 0 && (
            <p className="muted">{isReading ? "正在按您的修改重新核对…" : "已按您的修改重新核对，确认后保存。"}</p>
          )}
        </Fragment>
      )}
    </section>
  );
}

/** The assumptions that no row of the preview offers. */
function aboutTheFile({ grid }: Summary, assumed: Summary["assumed"]) {
  const inRows = new Set(grid.sheets.flatMap((sheet) => sheet.rows.flatMap((row) => row.questions ?? [])));
  return assumed.filter((q) => !inRows.has(q.id));
}

/** Names the tables that were not read, though the user has not left them out. A few lines in one column are no table. */
function describeUnread({ grid }: Summary, answers: Answers): string {
  const tables = grid.sheets.filter((s) => s.total > (s.columns.length > 1 ? 0 : 10));
  const unread = tables.filter((s) => s.unread && answers[s.id] !== notImported);
  return unread.map((s) => `工作表“${s.name}”的 ${s.total} 行`).join("、");
}

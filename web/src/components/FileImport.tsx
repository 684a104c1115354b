import { UploadOutlined } from "@ant-design/icons";
import { useMutation } from "@tanstack/react-query";
import { Alert, Button, Checkbox } from "antd";
import { Fragment, type ReactNode, useRef, useState } from "react";
import { errorMessage } from "../api/errors";
import { type Answers, Questions } from "./Questions";
import { type Summary, TableSummary } from "./TableSummary";

/** An uploaded spreadsheet with the user's answers. */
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
  check: (file: File, answers: Answers, add: boolean) => Promise<R>;
  /** The totals and the button that stores the file. */
  children: (brought: CheckedFile<R>) => ReactNode;
}

/**
 * Uploads a spreadsheet for a dry run, asks about ambiguities and shows the report. The import is stored only after the
 * user confirms it.
 */
export function FileImport<R extends Summary>({
  title,
  hint,
  label,
  tables,
  source,
  adding,
  check,
  children,
}: Props<R>) {
  const input = useRef<HTMLInputElement>(null);
  const [read, setRead] = useState<Upload & { report: R }>();
  const [add, setAdd] = useState(false);
  const [stale, setStale] = useState(false); // an answer was changed after the report
  const reading = useMutation({
    mutationFn: async (v: Upload) => ({ ...v, report: await check(v.file, v.answers, v.add) }),
    onSuccess: (got) => {
      setRead(got);
      setStale(false);
    },
  });
  const choose = (file: File) => {
    setRead(undefined);
    // The same file, corrected: its questions need not be answered again.
    reading.mutate({ file, add, answers: read?.file.name === file.name ? read.answers : {} });
  };
  const done = () => {
    setRead(undefined);
    setAdd(false);
  };
  const open = stale || reading.isPending || read?.add !== add || read.report.questions.some((q) => !q.answer);
  return (
    <section className="panel panel-pad stack" aria-labelledby="import-title">
      <h2 id="import-title">{title}</h2>
      <p className="muted">{hint}</p>
      <div className="row">
        <input
          ref={input}
          type="file"
          hidden
          accept=".xlsx,.xlsm,.xls,.et,.csv,.tsv,.txt,.htm,.html,.xml"
          aria-label={label}
          onChange={(e) => {
            const file = e.target.files?.[0];
            if (file) {
              choose(file);
            }
            e.target.value = "";
          }}
        />
        <Button
          type="primary"
          icon={<UploadOutlined aria-hidden />}
          loading={reading.isPending}
          onClick={() => input.current?.click()}
        >
          选择文件核对
        </Button>
        {tables}
      </div>
      {source?.((file) => (file ? choose(file) : setRead(undefined)))}
      {adding && (
        <Checkbox
          checked={add}
          disabled={reading.isPending}
          onChange={({ target: { checked } }) => {
            setAdd(checked);
            if (read) {
              reading.mutate({ file: read.file, answers: read.answers, add: checked });
            }
          }}
        >
          {adding}
        </Checkbox>
      )}
      <div aria-live="polite" className="stack">
        {reading.error && <Alert type="warning" showIcon title={errorMessage(reading.error)} />}
        {read && (
          <Fragment key={read.file.name + read.file.lastModified}>
            <h3>核对报告：{read.file.name}</h3>
            <Questions
              questions={read.report.questions}
              busy={reading.isPending}
              onChange={setStale}
              onAnswered={(answers) =>
                reading.mutate({ file: read.file, add, answers: { ...read.answers, ...answers } })
              }
            />
            {!open && <TableSummary name={read.file.name} of={read.report} />}
            {!open && children({ ...read, onDone: done })}
          </Fragment>
        )}
      </div>
    </section>
  );
}

import { UploadOutlined } from "@ant-design/icons";
import { useMutation } from "@tanstack/react-query";
import { Alert, Button } from "antd";
import { Fragment, type ReactNode, useRef, useState } from "react";
import { errorMessage } from "../api/errors";
import type { Question } from "../api/types";
import { type Answers, Questions } from "./Questions";

/** An uploaded spreadsheet with the user's answers and the server's report on it. Nothing is stored yet. */
export interface CheckedFile<R> {
  file: File;
  answers: Answers;
  report: R;
  /** A question is open, or was answered otherwise than the report knows: it has to be read again first. */
  open: boolean;
  onDone: () => void;
}

interface Props<R> {
  title: string;
  hint: string;
  /** Of the field for the file. */
  label: string;
  /** Where the tables are to fill in. */
  tables: ReactNode;
  check: (file: File, answers: Answers) => Promise<R>;
  children: (brought: CheckedFile<R>) => ReactNode;
}

/**
 * Uploads a spreadsheet for a dry run, asks about ambiguities and shows the report. The import is stored only after the
 * user confirms it.
 */
export function FileImport<R extends { questions: Question[] }>({
  title,
  hint,
  label,
  tables,
  check,
  children,
}: Props<R>) {
  const input = useRef<HTMLInputElement>(null);
  const [read, setRead] = useState<Omit<CheckedFile<R>, "open" | "onDone">>();
  const [stale, setStale] = useState(false); // an answer was changed after the report
  const reading = useMutation({
    mutationFn: async (v: { file: File; answers: Answers }) => ({ ...v, report: await check(v.file, v.answers) }),
    onSuccess: (got) => {
      setRead(got);
      setStale(false);
    },
  });
  return (
    <section className="panel panel-pad stack" aria-labelledby="import-title">
      <h2 id="import-title">{title}</h2>
      <p className="muted">{hint}</p>
      <div className="row">
        <input
          ref={input}
          type="file"
          hidden
          accept=".xlsx,.csv,.txt"
          aria-label={label}
          onChange={(e) => {
            const file = e.target.files?.[0];
            if (file) {
              setRead(undefined);
              reading.mutate({ file, answers: {} });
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
      <div aria-live="polite" className="stack">
        {reading.error && <Alert type="warning" showIcon title={errorMessage(reading.error)} />}
        {read && (
          <Fragment key={read.file.name + read.file.lastModified}>
            <Questions
              questions={read.report.questions}
              busy={reading.isPending}
              onChange={() => setStale(true)}
              onAnswered={(answers) => reading.mutate({ file: read.file, answers })}
            />
            {children({
              ...read,
              open: stale || read.report.questions.some((q) => !q.answer),
              onDone: () => setRead(undefined),
            })}
          </Fragment>
        )}
      </div>
    </section>
  );
}

export interface Bad {
  sheet?: string;
  row: number;
  column: string;
  value?: string;
  why: string;
}

/** Lists the invalid cells of a spreadsheet with their position and the reason. */
export function BadCells({ caption, cells }: { caption: string; cells: Bad[] }) {
  return (
    <div className="table-scroll">
      <table className="plain-table">
        <caption className="visually-hidden">{caption}</caption>
        <thead>
          <tr>
            <th scope="col">行</th>
            <th scope="col">栏目</th>
            <th scope="col">填的是</th>
            <th scope="col">原因</th>
          </tr>
        </thead>
        <tbody>
          {cells.map((b) => (
            <tr key={`${b.sheet}:${b.row}:${b.column}:${b.why}`}>
              <th scope="row" className="num">
                {b.sheet ? `${b.sheet} · ` : ""}
                {b.row}
              </th>
              <td>{b.column}</td>
              <td className="bad-value">{b.value || "（空）"}</td>
              <td>{b.why}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

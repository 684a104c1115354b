import type { UseMutationResult } from "@tanstack/react-query";
import { Alert, App, Button, Checkbox, Input } from "antd";
import { type ReactNode, useState } from "react";
import type { idempotent } from "../api/client";
import { errorMessage } from "../api/errors";
import { formOf } from "../api/upload";
import { useIdempotencyKey } from "../api/useIdempotencyKey";
import { compact } from "../lib/filters";
import { Field } from "./Field";
import { type Bad, BadCells, type CheckedFile } from "./FileImport";
import type { Answers } from "./Questions";

/** What the report of a roll says, whatever the roll is for. */
interface Read {
  good: number;
  bad_rows: number;
  bad: Bad[];
  notes: { sheet?: string; row?: number; text: string }[];
  unused: string[];
  fingerprint: string;
}

/** The file, answers and options that a roll import sends. */
export interface Import {
  file: File;
  answers: Answers;
  skipBad: boolean;
  why: string;
  header: ReturnType<typeof idempotent>;
}

/** The multipart body of a roll import, for polls and elections. */
export const importForm = (v: Import) =>
  formOf({
    file: v.file,
    accept: "true",
    skip_bad: String(v.skipBad),
    answers: JSON.stringify(v.answers),
    ...compact({ why: v.why }),
  });

interface Props extends CheckedFile<Read> {
  first: boolean;
  /** What a good row is counted as. */
  unit: "人" | "行";
  /** What becomes of those who are left out. */
  skipped: string;
  /** What a correction may be. */
  example?: string;
  /** What the file would make, in a sentence, and what speaks against it. */
  children: ReactNode;
  store: UseMutationResult<{ version: number }, Error, Import>;
}

/** Shows the dry-run report of a roll import and the button that stores it. */
export function ImportReport(p: Props) {
  const { file, answers, report, first, unit, store, onDone } = p;
  const { message } = App.useApp();
  const [skipBad, setSkipBad] = useState(false);
  const [why, setWhy] = useState("");
  const { header } = useIdempotencyKey();
  const { good } = report;
  const blocked = missing({ open: p.open, good, bad: report.bad_rows > 0 && !skipBad, why: !first && !why.trim() });
  const save = () => {
    const said = { answers, skipBad, why: why.trim() };
    store.mutate(
      { file, ...said, header: header({ ...said, file: file.lastModified }) },
      {
        onSuccess: (v) => {
          message.success(`已导入为第 ${v.version} 版`);
          onDone();
        },
      },
    );
  };
  return (
    <>
      <h3>核对报告：{file.name}</h3>
      {p.children}
      {report.notes.length > 0 && (
        <ul className="muted roll-notes">
          {report.notes.map((n) => (
            <li key={`${n.sheet}:${n.row}:${n.text}`}>
              {placeOf(n.sheet, n.row)}
              {n.text}。
            </li>
          ))}
        </ul>
      )}
      {report.unused.length > 0 && <p className="muted">没有用到的栏目：{report.unused.join("、")}。</p>}
      {good > 0 && <p className="hash num">核对码 {report.fingerprint}</p>}
      {report.bad_rows > 0 && (
        <>
          <Alert
            type="warning"
            showIcon
            title={`有 ${report.bad_rows} 行不能使用${report.bad.length < report.bad_rows ? `，列出前 ${report.bad.length} 处` : ""}`}
          />
          <BadCells caption="不能使用的行" cells={report.bad} />
          {good > 0 && (
            <Checkbox checked={skipBad} onChange={(e) => setSkipBad(e.target.checked)}>
              略过这 {report.bad_rows} 行，只导入其余 {good} {unit}（{p.skipped}，建议改好后重新选择文件）
            </Checkbox>
          )}
        </>
      )}
      {!first && (
        <Field label="更正了什么">
          {(id) => (
            <Input
              id={id}
              value={why}
              maxLength={200}
              onChange={(e) => setWhy(e.target.value)}
              placeholder={p.example ?? ""}
            />
          )}
        </Field>
      )}
      {store.error && <Alert type="warning" showIcon title={errorMessage(store.error)} />}
      <div className="row">
        <Button type="primary" disabled={Boolean(blocked)} loading={store.isPending} onClick={save}>
          {good > 0 ? `确认导入 ${good} ${unit}` : "确认导入"}
        </Button>
        <Button onClick={onDone}>不导入</Button>
        {blocked && <span className="muted">{blocked}</span>}
      </div>
    </>
  );
}

/** Where in the file something stands. */
function placeOf(sheet: string | undefined, row: number | undefined): string {
  const place = (sheet ? `工作表“${sheet}”` : "") + (row ? `第 ${row} 行` : "");
  return place && `${place}：`;
}

/** Why it cannot be stored yet; undefined when it can. */
function missing(v: { open: boolean; good: number; bad: boolean; why: boolean }): string | undefined {
  if (v.open) {
    return "请先回答上面的问题，并按回答重新核对。";
  }
  if (v.good === 0) {
    return "没有可以导入的行。";
  }
  if (v.bad) {
    return "请改好文件后重新选择，或者勾选略过。";
  }
  return v.why ? "请写明更正了什么。" : undefined;
}

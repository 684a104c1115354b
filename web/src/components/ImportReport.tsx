import type { UseMutationResult } from "@tanstack/react-query";
import { Alert, App, Button, Checkbox } from "antd";
import { type ReactNode, useState } from "react";
import type { idempotent } from "../api/client";
import { errorMessage } from "../api/errors";
import { multipart } from "../api/upload";
import { useIdempotencyKey } from "../api/useIdempotencyKey";
import { compact } from "../lib/filters";
import { onSingleTap } from "../lib/taps";
import type { CheckedFile, Upload } from "./FileImport";
import { InputField } from "./InputField";

// Shared by the imports of voter lists (rolls) from a spreadsheet, for both polls and elections.

/** What the report of a roll says, whatever the roll is for. */
interface Read {
  good: number;
  kept: number;
  bad_rows: number;
}

/** The file, answers and options that a roll import sends. */
export interface Import extends Upload {
  skipBad: boolean;
  why: string;
  header: ReturnType<typeof idempotent>;
}

/** The multipart body of a dry run of a roll import. */
export const checkForm = (v: Upload) =>
  multipart({ file: v.file, answers: JSON.stringify(v.answers), add: String(v.add) });

/** The multipart body of a roll import, for polls and elections. */
export const importForm = (v: Import) =>
  multipart({
    file: v.file,
    accept: "true",
    add: String(v.add),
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

/** Shows the totals of a roll import and the button that stores it. */
export function ImportReport(p: Props) {
  const { file, answers, add, report, first, unit, store, onDone } = p;
  const { message } = App.useApp();
  const [skipBad, setSkipBad] = useState(false);
  const [why, setWhy] = useState("");
  const { header } = useIdempotencyKey();
  const { good } = report;
  const blocked = missing({ good, bad: report.bad_rows > 0 && !skipBad, why: !first && !why.trim() });
  const save = () => {
    const said = { answers, add, skipBad, why: why.trim() };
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
      {p.children}
      {!first && good > 0 && (
        <Alert
          type="info"
          showIcon
          title={
            report.kept > 0
              ? `现有的 ${report.kept} ${unit}不变，本次新增 ${good} ${unit}。`
              : `现有版本将整体替换为本文件中的 ${good} ${unit}；文件中没有的记录将被移除。`
          }
        />
      )}
      {report.bad_rows > 0 && good > 0 && (
        <Checkbox checked={skipBad} onChange={(e) => setSkipBad(e.target.checked)}>
          跳过这 {report.bad_rows} 行，仅导入其余 {good} {unit}（{p.skipped}，请先下载待修改表格，修改后补充导入）
        </Checkbox>
      )}
      {!first && (
        <InputField label="更正说明" value={why} maxLength={200} onChange={setWhy} placeholder={p.example ?? ""} />
      )}
      {store.error && <Alert type="warning" showIcon title={errorMessage(store.error)} />}
      <div className="row">
        <Button type="primary" disabled={Boolean(blocked)} loading={store.isPending} onClick={onSingleTap(save)}>
          {good > 0 ? `确认导入 ${good} ${unit}` : "确认导入"}
        </Button>
        <Button onClick={onDone}>不导入</Button>
        {blocked && <span className="muted">{blocked}</span>}
      </div>
    </>
  );
}

/** Why it cannot be stored yet; undefined when it can. */
function missing(v: { good: number; bad: boolean; why: boolean }): string | undefined {
  if (v.good === 0) {
    return "无可导入的行。";
  }
  if (v.bad) {
    return "请在表中修改有误的行，或勾选跳过。";
  }
  return v.why ? "请填写更正说明。" : undefined;
}

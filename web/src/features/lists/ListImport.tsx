import { useMutation, useQueryClient } from "@tanstack/react-query";
import { Alert, App, Button } from "antd";
import { useState } from "react";
import { errorMessage } from "../../api/errors";
import { keys } from "../../api/keys";
import type { ListReport } from "../../api/types";
import { useIdempotencyKey } from "../../api/useIdempotencyKey";
import { DownloadLink } from "../../components/Downloads";
import { type CheckedFile, FileImport } from "../../components/FileImport";
import { InputField } from "../../components/InputField";
import type { Answers } from "../../components/Questions";
import { formatCounts } from "./changes";
import { keywordFault } from "./draft";
import { Changes } from "./DiffView";
import { checkList, importList, tableUrl } from "./importApi";
import { KeywordQuestions } from "./KeywordQuestions";
import "./lists.css";

/** Imports a district's work list from a spreadsheet, and shows the changes before they are published. */
export function ListImport({ district, first }: { district: string; first: boolean }) {
  return (
    <FileImport
      title={first ? "导入本区首版清单" : "导入新版清单"}
      hint={`${first ? "请下载表格，填写后上传。" : "请下载现行清单，修改后上传。"}确认导入前，系统不保存任何数据。`}
      label="清单文件"
      tables={<DownloadLink href={tableUrl(district)}>{first ? "下载空表" : "下载现行清单"}</DownloadLink>}
      check={(file, answers) => checkList(district, file, answers)}
    >
      {(brought) => <Report district={district} {...brought} />}
    </FileImport>
  );
}

function Report({ district, file, answers, report, onDone }: CheckedFile<ListReport> & { district: string }) {
  const { message } = App.useApp();
  const client = useQueryClient();
  const [why, setWhy] = useState("");
  const [words, setWords] = useState<Answers>({});
  const { header } = useIdempotencyKey();
  const store = useMutation({
    mutationFn: () => {
      const said = { base: report.base, why: why.trim(), answers: { ...answers, ...words } };
      return importList(district, { file, ...said }, header({ ...said, file: file.lastModified }));
    },
    onSuccess: (v) => {
      client.invalidateQueries({ queryKey: keys.lists() });
      client.invalidateQueries({ queryKey: keys.notices() });
      message.success(`已公布清单 ${v.version} 版`);
      onDone();
    },
  });
  if (report.bad.length > 0) {
    return (
      <>
        <p>请先更正上述各行，否则整张表格无法导入。</p>
        <div className="row">
          <Button onClick={onDone}>取消导入</Button>
        </div>
      </>
    );
  }
  const none = report.changes.length === 0;
  return (
    <>
      <p>
        表中共有 <strong>{report.items}</strong> 项。
        {none
          ? "与现行清单无差异，无需导入。"
          : report.base
            ? `与现行 ${report.base} 版相比，${formatCounts(report.changes)}。`
            : "本区暂无清单，全部为新增事项。"}
        {report.kept > 0 && `另有 ${report.kept} 项经准入列入，予以保留。`}
      </p>
      {!none && (
        <>
          <div className="list-changes">
            <Changes changes={report.changes} />
          </div>
          <KeywordQuestions items={report.wordless} words={words} onChange={setWords} />
          <InputField label="修改说明（选填，将写入公告）" value={why} maxLength={200} onChange={setWhy} />
        </>
      )}
      {store.error && <Alert type="warning" showIcon title={errorMessage(store.error)} />}
      <div className="row">
        {!none && (
          <Button
            type="primary"
            disabled={Object.values(words).some(keywordFault)}
            loading={store.isPending}
            onClick={() => store.mutate()}
          >
            确认差异，公布新版清单
          </Button>
        )}
        <Button onClick={onDone}>取消导入</Button>
      </div>
    </>
  );
}

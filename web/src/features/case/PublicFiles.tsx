import { useQueryClient } from "@tanstack/react-query";
import { Alert, Button } from "antd";
import { useState } from "react";
import { api, data, once } from "../../api/client";
import { errorMessage } from "../../api/errors";
import { keys } from "../../api/keys";
import type { Attachment, Schemas } from "../../api/types";
import { useWrite } from "../../api/useWrite";
import { Fold } from "../../components/Fold";
import { PublicMark } from "../../components/PublicMark";
import { ReasonForm } from "../../components/ReasonForm";
import { Uploads } from "../../components/Uploads";
import { useRead } from "../../components/useRead";
import { moment } from "../../lib/dates";

type Published = Schemas["PublishedFile"];

interface Props {
  number: string;
  of: Published;
}

/** Lists the files that a case has published, each with the way to withdraw it or to replace it. */
export function PublicFiles({ number }: { number: string }) {
  const query = useRead(keys.case(number, "public-files"), () =>
    api.GET("/api/v1/cases/{number}/public-files", { params: { path: { number } } }),
  );
  const files = query.data ?? [];
  if (query.error) {
    return <Alert type="warning" showIcon title={`无法读取公开文件：${errorMessage(query.error)}`} />;
  }
  if (files.length === 0) {
    return null;
  }
  return (
    <Fold title="公开文件" summary={`${files.filter((f) => !f.withdrawal).length} 份向社会公开`} open>
      <ul>
        {files.map((f) => (
          <FileRow key={f.file.id} number={number} of={f} />
        ))}
      </ul>
    </Fold>
  );
}

function FileRow({ number, of }: Props) {
  const [isAsked, setAsked] = useState(false);
  const { file, withdrawal } = of;
  return (
    <li>
      <div className="paper-row">
        <span className="paper-name">{file.name}</span>
        {withdrawal && <span className="tag tag-yellow">已撤下</span>}
        {of.may_withdraw && !isAsked && (
          <Button size="small" danger aria-label={`撤下 ${file.name}`} onClick={() => setAsked(true)}>
            撤下
          </Button>
        )}
      </div>
      {withdrawal && <p className="muted">{describeWithdrawal(withdrawal)}</p>}
      {of.may_withdraw && isAsked && <WithdrawalForm number={number} of={of} onCancel={() => setAsked(false)} />}
      {of.may_replace && <ReplacementForm number={number} of={of} />}
    </li>
  );
}

function describeWithdrawal({ by, at, reason, replacement }: Schemas["FileWithdrawal"]): string {
  const withdrawn = `${by.name} 于 ${moment(at)} 撤下：${reason}`;
  if (!replacement) {
    return withdrawn;
  }
  const done = replacement.files?.length ? "补发" : "确认无需补发";
  return `${withdrawn}（${replacement.by.name} 于 ${moment(replacement.at)} ${done}）`;
}

function WithdrawalForm({ number, of, onCancel }: Props & { onCancel: () => void }) {
  const client = useQueryClient();
  const [reason, setReason] = useState("");
  const save = useWrite(keys.case(number), async () => {
    const params = { path: { number }, header: once() };
    const body = { file: of.file.id, reason };
    await data(api.POST("/api/v1/cases/{number}/public-files/withdrawal", { params, body }));
    await client.invalidateQueries({ queryKey: keys.counts });
  });
  return (
    <ReasonForm
      id={`withdraw-${of.file.id}`}
      className="stack"
      value={reason}
      onChange={setReason}
      missing={reason.trim() ? [] : ["请填写理由"]}
      mutation={save}
      submit="立即撤下"
      danger
      onSend={() => save.mutateAsync()}
      onCancel={onCancel}
    >
      <p>
        公开网页将注明撤下的时间，不显示文件名和理由。文件仍保留在办件中。
        {of.required && "该文件应当公开，撤下后须补发，系统将告知上级。"}
      </p>
    </ReasonForm>
  );
}

function ReplacementForm({ number, of }: Props) {
  const client = useQueryClient();
  const [files, setFiles] = useState<Attachment[]>([]);
  const [isUploading, setUploading] = useState(false);
  const save = useWrite(keys.case(number), async () => {
    const params = { path: { number }, header: once() };
    const body = { file: of.file.id, files: files.map((f) => f.id) };
    await data(api.POST("/api/v1/cases/{number}/public-files/replacement", { params, body }));
    await client.invalidateQueries({ queryKey: keys.counts });
  });
  const label = `replace-${of.file.id}`;
  const isComplete = files.length === 0 && of.has_others;
  return (
    <div className="stack">
      <p className="field-label" id={label}>
        替代文件 <PublicMark />
      </p>
      <Uploads value={files} onChange={setFiles} onBusy={setUploading} labelledBy={label} />
      {save.error && <Alert type="warning" showIcon title={errorMessage(save.error)} />}
      <div className="row">
        <Button
          type={isComplete ? "default" : "primary"}
          disabled={isUploading}
          loading={save.isPending}
          onClick={() => save.mutate()}
        >
          {isComplete ? "其余文件已齐全，无需补发" : "补发并公开"}
        </Button>
      </div>
    </div>
  );
}

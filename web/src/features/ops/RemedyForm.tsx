import { Alert, Checkbox } from "antd";
import { useState } from "react";
import type { Affected, Attachment, Incident, Remedy, RemedyResult } from "../../api/types";
import { ReasonForm } from "../../components/ReasonForm";
import { Uploads, unfinishedUpload } from "../../components/Uploads";
import { useMe } from "../../app/session";
import { ActionFields } from "../act/ActionFields";
import { defaultInput } from "../act/actions";
import { useRemedy } from "./api";
import { defaultReasons, missingInOrder, type OrderInput } from "./remedies";
import "../act/act.css";

interface Props {
  remedy: Remedy;
  incident: Incident;
  cases: Affected[];
  onCancel: () => void;
  onDone: (result: RemedyResult) => void;
}

/**
 * The form for an operator's action on blocked cases (a remedy): a required reason, and any other input that it needs.
 */
export function RemedyForm({ remedy, incident, cases, onCancel, onDone }: Props) {
  const me = useMe();
  const run = useRemedy(incident);
  const [order, setOrder] = useState<OrderInput>(() => ({
    reason: defaultReasons[remedy.remedy] ?? "",
    ...defaultInput(remedy),
  }));
  const [files, setFiles] = useState<Attachment[]>([]);
  const [uploading, setUploading] = useState(false);
  const { needs } = remedy;
  const change = (part: Partial<OrderInput>) => setOrder((old) => ({ ...old, ...part }));
  return (
    <ReasonForm
      id="remedy-reason"
      placeholder="将与处置结果一并记录"
      value={order.reason}
      onChange={(reason) => change({ reason })}
      missing={[...missingInOrder(remedy, order), ...(uploading ? [unfinishedUpload] : [])]}
      mutation={run}
      submit={remedy.second ? `提交复核：${remedy.label}` : remedy.label}
      danger={remedy.second}
      onSend={async () => onDone(await run.mutateAsync({ remedy, order: { ...order, reason: order.reason.trim() } }))}
      onCancel={onCancel}
    >
      {remedy.next && <p className="act-next">{remedy.next}</p>}
      {remedy.second && <Alert type="info" showIcon title="该操作不可撤销，须经另一名运行监控或督查人员复核后执行。" />}
      {/* Cases can be ticked only in a short list. A long one needs a batch. */}
      {cases.length > 1 && cases.length === incident.count && (
        <CaseChoice cases={cases} value={order.cases} onChange={(chosen) => change({ cases: chosen })} />
      )}
      <ActionFields
        needs={needs}
        value={order}
        onChange={setOrder}
        near={incident.facts?.unit}
        without={me.user.id}
        isCopy={remedy.remedy === "copy"}
      />
      {needs.attachment && (
        <div className="field">
          <p className="field-label" id="remedy-files">
            附件 <span className="must">必须上传</span>
          </p>
          <Uploads
            value={files}
            onChange={(list) => {
              setFiles(list);
              change({ files: list.map((f) => f.id) });
            }}
            onBusy={setUploading}
            labelledBy="remedy-files"
          />
        </div>
      )}
    </ReasonForm>
  );
}

interface ChoiceProps {
  cases: Affected[];
  value?: string[];
  onChange: (cases: string[] | undefined) => void;
}

/** All cases, unless some are unticked. */
function CaseChoice({ cases, value, onChange }: ChoiceProps) {
  const numbers = [...new Set(cases.map((c) => c.number))];
  const titles = new Map(cases.map((c) => [c.number, c.title]));
  return (
    <fieldset className="field ops-cases">
      <legend className="field-label">办件范围</legend>
      <Checkbox.Group
        value={value ?? numbers}
        onChange={(chosen) => onChange(chosen.length === numbers.length ? undefined : (chosen as string[]))}
        options={numbers.map((n) => ({ value: n, label: `${n} ${titles.get(n) ?? ""}` }))}
      />
    </fieldset>
  );
}

import { Alert, Modal, Radio, Select } from "antd";
import { useState } from "react";
import { useProcedure } from "../../api/procedures";
import type { BatchOrder, Remedy } from "../../api/types";
import { Loaded } from "../../components/Loaded";
import { ReasonForm } from "../../components/ReasonForm";
import { ActionFields } from "../act/ActionFields";
import { BatchRun } from "./BatchRun";
import { narrowToStage, type Source } from "./batch";
import { useBatch, useCreateBatch } from "./batchApi";
import { defaultReasons, missingInOrder } from "./remedies";
import "../act/act.css";
import "./ops.css";

interface Props {
  /** The batch to show. Without one the dialog first asks for a remedy, to be applied to `source`. */
  id?: string;
  source?: Source;
  offers?: Remedy[];
  /** The unit that holds the tasks. Its staff are the first recipients on offer. */
  near?: string;
  onStart?: () => void;
  onClose: () => void;
}

/** The dialog of a batch, which applies one remedy to many cases: the order, its preview, and then its results. */
export function BatchDialog({ id: given, source, offers = [], near, onStart, onClose }: Props) {
  const [id, setId] = useState(given);
  const batch = useBatch(id);
  const only = offers.length === 1 ? offers[0] : undefined;
  return (
    <Modal open title={batch.data?.label ?? only?.label ?? "批量处置"} width={760} footer={null} onCancel={onClose}>
      {id ? (
        <Loaded query={batch} rows={6}>
          {(loaded) => <BatchRun of={loaded} onStart={onStart} onSuccess={source && onClose} />}
        </Loaded>
      ) : (
        <Order source={source} offers={offers} only={only} near={near} onMade={setId} />
      )}
    </Modal>
  );
}

type Filled = Pick<BatchOrder, "reason" | "target" | "days">;

interface OrderProps extends Pick<Props, "source" | "near"> {
  offers: Remedy[];
  only?: Remedy;
  onMade: (id: string) => void;
}

function Order({ source, offers, only, near, onMade }: OrderProps) {
  const make = useCreateBatch();
  const [remedy, setRemedy] = useState(only);
  const [input, setInput] = useState<Filled>({ reason: (only && defaultReasons[only.remedy]) ?? "" });
  const [stage, setStage] = useState<string>();
  const kind = source?.cases?.kind;
  const send = async () => {
    const { target, days } = input;
    const batch = await make.mutateAsync({
      ...narrowToStage(source, stage),
      remedy: remedy?.remedy as BatchOrder["remedy"],
      reason: input.reason.trim(),
      ...(target && { target }),
      ...(days && { days }),
    });
    onMade(batch.id);
  };
  return (
    <ReasonForm
      className="ops-form batch-form"
      id="batch-reason"
      placeholder="将与处置结果一并记录"
      value={input.reason}
      onChange={(reason) => setInput({ ...input, reason })}
      missing={remedy ? missingInOrder(remedy, input) : ["请选择处置方式"]}
      mutation={make}
      submit="预览"
      onSend={send}
      note={<span className="muted">预览不改动办件，确认后方才执行。</span>}
    >
      {kind && <StageSelect kind={kind} value={stage} onChange={setStage} />}
      {!only && (
        <Radio.Group
          aria-label="处置方式"
          value={remedy?.remedy}
          onChange={(e) => {
            setRemedy(offers.find((o) => o.remedy === e.target.value));
            setInput({ reason: input.reason });
          }}
          options={offers.map((o) => ({ value: o.remedy, label: o.label }))}
        />
      )}
      {remedy && <p className="act-next">{remedy.next}</p>}
      {remedy?.second && (
        <Alert type="info" showIcon title="该操作不可撤销，须经另一名运行监控或督查人员复核后执行。" />
      )}
      {remedy && (
        <ActionFields
          key={remedy.remedy}
          needs={remedy.needs}
          value={input}
          onChange={setInput}
          near={near}
          isCopy={remedy.remedy === "copy"}
        />
      )}
    </ReasonForm>
  );
}

/** Narrows a batch to one stage of a procedure. */
function StageSelect({ kind, value, onChange }: { kind: string; value?: string; onChange: (stage?: string) => void }) {
  const procedure = useProcedure(kind);
  return (
    <Select
      aria-label="环节"
      allowClear
      placeholder="全部环节"
      value={value}
      onChange={onChange}
      loading={procedure.isPending}
      style={{ width: 240 }}
      options={procedure.data?.stages.map((s) => ({ value: s.name, label: s.title }))}
    />
  );
}

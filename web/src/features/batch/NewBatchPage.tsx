import { Alert, Radio } from "antd";
import { useState } from "react";
import { useNavigate } from "react-router";
import type { BatchOrder, Remedy } from "../../api/types";
import { EmptyState } from "../../components/Loaded";
import { LoadedList } from "../../components/LoadedList";
import { PageHead, Trail } from "../../components/PageHead";
import { ReasonForm } from "../../components/ReasonForm";
import { useFilters } from "../../components/useFilters";
import { ActionFields } from "../act/ActionFields";
import { useOperates } from "../ops/api";
import { missingInOrder } from "../ops/remedies";
import { useBatchRemedies, useCreateBatch } from "./api";
import { kindOf, type Source, sourceOf } from "./batch";
import { SourceFields } from "./SourceFields";
import "../act/act.css";
import "../ops/ops.css";
import "./batch.css";

/**
 * The page on which an operator chooses many cases and one action to apply to them. Submitting it starts only a dry
 * run.
 */
export function Component() {
  const [search, set] = useFilters();
  const operates = useOperates();
  const source = sourceOf(search);
  const kind = kindOf(source);
  return (
    <div className="page">
      <PageHead trail={<Trail links={{ "/ops": "运行监控", "/ops/batches": "批量处置" }} />} title="新建批量处置" />
      {operates ? (
        <>
          <section className="panel panel-pad stack" aria-labelledby="batch-source">
            <h2 id="batch-source">办件范围</h2>
            <SourceFields search={search} set={set} />
            <p className="muted">仅限未办结的办件，每批最多 1000 件，选定后不再增减。</p>
          </section>
          <section className="panel panel-pad stack" aria-labelledby="batch-order">
            <h2 id="batch-order">处置方式</h2>
            {source.cases || source.incidents ? (
              <OrderForm key={kind ?? "cases"} source={source} />
            ) : (
              <p className="muted">请先选择卡点种类，处置方式因种类而异。</p>
            )}
          </section>
        </>
      ) : (
        <div className="panel">
          <EmptyState title="仅运行监控岗位可处置" hint="您可查看已有批次及其结果。" />
        </div>
      )}
    </div>
  );
}

function OrderForm({ source }: { source: Source }) {
  const remedies = useBatchRemedies(kindOf(source));
  return (
    <LoadedList
      query={remedies}
      rows={4}
      empty={<p className="muted">该种类不支持批量处置，请在运行监控中逐件处置。</p>}
    >
      {(offers) => <Order source={source} offers={offers} />}
    </LoadedList>
  );
}

type Filled = Pick<BatchOrder, "reason" | "target" | "days">;

function Order({ source, offers }: { source: Source; offers: Remedy[] }) {
  const make = useCreateBatch();
  const navigate = useNavigate();
  const [name, setName] = useState<string>();
  const [input, setInput] = useState<Filled>({ reason: "" });
  const remedy = offers.find((o) => o.remedy === name);
  const send = async () => {
    const { target, days } = input;
    const batch = await make.mutateAsync({
      ...source,
      remedy: name as BatchOrder["remedy"],
      reason: input.reason.trim(),
      ...(target && { target }),
      ...(days && { days }),
    });
    navigate(`/ops/batches/${encodeURIComponent(batch.id)}`);
  };
  return (
    <ReasonForm
      className="batch-form"
      id="batch-reason"
      placeholder="将与处置结果一并记录"
      value={input.reason}
      onChange={(reason) => setInput({ ...input, reason })}
      missing={remedy ? missingInOrder(remedy, input) : ["请选择处置方式"]}
      mutation={make}
      submit="选定并预演"
      onSend={send}
      note={<span className="muted">预演仅显示各办件的预计结果，不实际执行。</span>}
    >
      <Radio.Group
        aria-label="处置方式"
        value={name}
        onChange={(e) => {
          setName(e.target.value);
          setInput({ reason: input.reason });
        }}
        className="batch-remedies"
        options={offers.map((o) => ({
          value: o.remedy,
          label: (
            <>
              {o.label} <span className="muted">{o.next}</span>
            </>
          ),
        }))}
      />
      {remedy?.second && (
        <Alert type="info" showIcon title="该操作不可撤销，须经另一名运行监控或督查人员复核后执行。" />
      )}
      {remedy && <ActionFields key={remedy.remedy} needs={remedy.needs} value={input} onChange={setInput} />}
    </ReasonForm>
  );
}

import { useQueryClient } from "@tanstack/react-query";
import { Button } from "antd";
import { useState } from "react";
import { api, data, once } from "../../api/client";
import { keys } from "../../api/keys";
import type { CaseDetail } from "../../api/types";
import { useWrite } from "../../api/useWrite";
import { ReasonForm } from "../../components/ReasonForm";
import { moment } from "../../lib/dates";

type Props = Pick<CaseDetail, "duties" | "settlement"> & { number: string; mayDispute?: boolean };

/**
 * Shows how the money that a withdrawn or terminated case still owed was settled, and lets a unit that was owed it
 * dispute that. While the debt is open, the user who is responsible gets a form to record its settlement.
 */
export function Settlement({ number, duties = [], settlement, mayDispute }: Props) {
  const debt = duties.find((duty) => duty.debt && duty.my);
  const dispute = settlement?.dispute;
  return (
    <>
      {settlement && <Recorded {...settlement} />}
      {dispute && <Recorded title="收款单位提出未结清" {...dispute} />}
      {mayDispute && <DisputeForm key={number} number={number} />}
      {debt && (!settlement || dispute) && <SettlementForm key={number} number={number} hint={debt.note} />}
    </>
  );
}

function Recorded({ title, note, by, at }: Omit<NonNullable<CaseDetail["settlement"]>, "dispute">) {
  return (
    <p>
      <strong>{title}</strong>：{note}{" "}
      <span className="muted">
        {by.name} 登记于 {moment(at)}
      </span>
    </p>
  );
}

/** The note of a form, and the write that sends it. */
function useNote(
  path: "/api/v1/cases/{number}/settlement" | "/api/v1/cases/{number}/settlement/dispute",
  number: string,
) {
  const client = useQueryClient();
  const [note, setNote] = useState("");
  const save = useWrite(keys.case(number), async () => {
    await data(api.POST(path, { params: { path: { number }, header: once() }, body: { note } }));
    await client.invalidateQueries({ queryKey: keys.counts });
  });
  return { value: note, onChange: setNote, mutation: save, onSend: () => save.mutateAsync() };
}

function SettlementForm({ number, hint }: { number: string; hint?: string }) {
  const note = useNote("/api/v1/cases/{number}/settlement", number);
  return (
    <ReasonForm
      {...note}
      id="settlement-note"
      className="stack"
      label="办理情况"
      placeholder="填写付款日期和凭证号；如无需付款，请写明原因"
      missing={note.value.trim() ? [] : ["请填写办理情况"]}
      submit="确认全部结清"
      note={<span className="muted">有权查看本办件的人员均可见，登记后不可修改</span>}
    >
      <p>{hint}。</p>
    </ReasonForm>
  );
}

function DisputeForm({ number }: { number: string }) {
  const [isOpen, setOpen] = useState(false);
  const note = useNote("/api/v1/cases/{number}/settlement/dispute", number);
  if (!isOpen) {
    return (
      <p>
        <Button onClick={() => setOpen(true)}>款项未结清</Button>
      </p>
    );
  }
  return (
    <ReasonForm
      {...note}
      id="dispute-note"
      className="stack"
      label="未结清的情况"
      placeholder="写明尚未收到的款项和金额"
      missing={note.value.trim() ? [] : ["请填写未结清的情况"]}
      submit="提交"
      note={<span className="muted">提交后，该款项重新列入申请单位的待办</span>}
      onCancel={() => setOpen(false)}
    />
  );
}

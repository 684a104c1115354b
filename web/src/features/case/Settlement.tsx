import { useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { api, data, once } from "../../api/client";
import { keys } from "../../api/keys";
import type { CaseDetail } from "../../api/types";
import { useWrite } from "../../api/useWrite";
import { ReasonForm } from "../../components/ReasonForm";
import { moment } from "../../lib/dates";

type Props = Pick<CaseDetail, "duties" | "settlement"> & { number: string };

/**
 * Shows how the money that a withdrawn or terminated case still owed was settled. Until it is, the user who is
 * responsible gets a form to record it.
 */
export function Settlement({ number, duties = [], settlement }: Props) {
  if (settlement) {
    return (
      <p>
        <strong>{settlement.title}</strong>：{settlement.note}{" "}
        <span className="muted">
          {settlement.by.name} 登记于 {moment(settlement.at)}
        </span>
      </p>
    );
  }
  const debt = duties.find((duty) => duty.debt && duty.my);
  return debt ? <SettlementForm key={number} number={number} hint={debt.note} /> : null;
}

function SettlementForm({ number, hint }: { number: string; hint?: string }) {
  const client = useQueryClient();
  const [note, setNote] = useState("");
  const save = useWrite(keys.case(number), async () => {
    const params = { path: { number }, header: once() };
    await data(api.POST("/api/v1/cases/{number}/settlement", { params, body: { note } }));
    await client.invalidateQueries({ queryKey: keys.counts });
  });
  return (
    <ReasonForm
      id="settlement-note"
      className="stack"
      label="办理情况"
      placeholder="填写付款日期和凭证号；如无需付款，请写明原因"
      value={note}
      onChange={setNote}
      missing={note.trim() ? [] : ["请填写办理情况"]}
      mutation={save}
      submit="确认全部结清"
      note={<span className="muted">有权查看本办件的人员均可见，登记后不可修改</span>}
      onSend={() => save.mutateAsync()}
    >
      <p>{hint}。</p>
    </ReasonForm>
  );
}

import { Alert, AutoComplete, Button, Checkbox } from "antd";
import { useState } from "react";
import { errorMessage } from "../../api/errors";
import type { Schemas } from "../../api/types";
import { ChoiceField } from "../../components/ChoiceField";
import { Field } from "../../components/Field";
import { InputField } from "../../components/InputField";
import { PlainForm } from "../../components/PlainForm";
import { compact } from "../../lib/filters";
import { voterNumber } from "../../lib/votes";
import { setAside, useBoard, usePollWrite } from "./api";

const reasons = ["未签名", "表决意见无法辨认", "截止后收到"];

const mistypedReason = "票号录入有误，无此表决票";

/** A ground of the server, or the withdrawal of a counted ballot's new entry, which needs none. */
type Ground = NonNullable<Schemas["AsideInput"]["ground"]> | "reentry";

const withdrawnReentry = "撤回重新录入，仍按原录入计票";

const grounds: { value: Ground; label: string }[] = [
  { value: "unsigned", label: "未签名" },
  { value: "late", label: "截止后收到" },
  { value: "not_own", label: "非本人或受托人签名" },
  { value: "unconfirmed", label: "未能按期由两人录入、确认" },
  { value: "reentry", label: withdrawnReentry },
];

function explain(mistyped: boolean, ground: Ground | undefined, reason: string): Omit<Schemas["AsideInput"], "voter"> {
  if (mistyped) {
    return { reason: mistypedReason, mistyped };
  }
  return ground === "reentry" ? { reason: withdrawnReentry } : compact({ ground, reason: reason.trim() || undefined });
}

/** Records a paper ballot that does not count, with the reason, or withdraws an entry under a wrong number. */
export function AsideForm({ number }: { number: string }) {
  const needsGround = useBoard(number).data?.poll.spoiled_abstains;
  const [no, setNo] = useState("");
  const [reason, setReason] = useState("");
  const [mistyped, setMistyped] = useState(false);
  const [ground, setGround] = useState<Ground>();
  const why = explain(mistyped, ground, reason);
  const isExplained = mistyped || Boolean(needsGround ? ground : why.reason);
  const save = usePollWrite(number, () => setAside(number, { voter: voterNumber(no), ...why }));
  const clearReason = () => {
    setReason("");
    setGround(undefined);
    setMistyped(false);
  };
  const clear = () => {
    setNo("");
    clearReason();
  };
  // The reason of a refused ballot is not that of the next one.
  const changeNumber = (text: string) => {
    setNo(text);
    if (save.isError) {
      clearReason();
      save.reset();
    }
  };
  return (
    <details className="panel panel-pad">
      <summary>登记不计入的表决票</summary>
      <PlainForm className="stack details-body" onSubmit={() => save.mutate(undefined, { onSuccess: clear })}>
        <p className="muted">
          已收到但无法计入的表决票，请注明原因。监票人可查看，张数随结果公布，名单中列为「已交票，未计入」。
          {needsGround && "已签名但多选、不选或无法辨认的，不在此登记，请由两人分别按「弃权」录入。"}
        </p>
        <InputField
          label="不予计入的表决票票号"
          value={no}
          inputMode="numeric"
          maxLength={20}
          onChange={changeNumber}
        />
        <Checkbox checked={mistyped} onChange={(e) => setMistyped(e.target.checked)}>
          票号录入有误，无此表决票（撤回录入，不计入公布的张数）
        </Checkbox>
        {!mistyped && needsGround && (
          <>
            <ChoiceField
              label="事由"
              value={ground ?? null}
              onChange={setGround}
              options={grounds}
              style={{ width: "100%" }}
            />
            <InputField label="说明（选填）" value={reason} maxLength={200} onChange={setReason} />
          </>
        )}
        {!mistyped && !needsGround && (
          <Field label="原因">
            {(id) => (
              <AutoComplete
                id={id}
                value={reason}
                onChange={setReason}
                options={reasons.map((value) => ({ value }))}
                maxLength={200}
                style={{ width: "100%" }}
              />
            )}
          </Field>
        )}
        {save.error && <Alert type="warning" showIcon role="alert" title={errorMessage(save.error)} />}
        <div>
          <Button htmlType="submit" loading={save.isPending} disabled={!no.trim() || !isExplained}>
            {mistyped || ground === "reentry" ? "撤回录入" : "登记为不计入"}
          </Button>
        </div>
      </PlainForm>
    </details>
  );
}

import { Alert, AutoComplete, Button, Checkbox } from "antd";
import { useState } from "react";
import { errorMessage } from "../../api/errors";
import { Field } from "../../components/Field";
import { InputField } from "../../components/InputField";
import { PlainForm } from "../../components/PlainForm";
import { voterNumber } from "../../lib/votes";
import { setAside, usePollWrite } from "./api";

const reasons = ["未签名", "表决意见无法辨认", "截止后收到"];

const mistypedReason = "票号录入有误，无此表决票";

/** Records a paper ballot that does not count, with the reason, or withdraws an entry under a wrong number. */
export function AsideForm({ number }: { number: string }) {
  const [no, setNo] = useState("");
  const [reason, setReason] = useState("");
  const [mistyped, setMistyped] = useState(false);
  const why = mistyped ? { reason: mistypedReason, mistyped } : { reason: reason.trim() };
  const save = usePollWrite(number, () => setAside(number, { voter: voterNumber(no), ...why }));
  const clear = () => {
    setNo("");
    setReason("");
    setMistyped(false);
  };
  // The reason of a refused ballot is not that of the next one.
  const changeNumber = (text: string) => {
    setNo(text);
    if (save.isError) {
      setReason("");
      setMistyped(false);
      save.reset();
    }
  };
  return (
    <details className="panel panel-pad">
      <summary>登记不计入的表决票</summary>
      <PlainForm className="stack details-body" onSubmit={() => save.mutate(undefined, { onSuccess: clear })}>
        <p className="muted">已收到但无法计入的表决票，请注明原因。监票人可查看，张数随结果公布。</p>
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
        {!mistyped && (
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
          <Button htmlType="submit" loading={save.isPending} disabled={!no.trim() || !why.reason}>
            {mistyped ? "撤回录入" : "登记为不计入"}
          </Button>
        </div>
      </PlainForm>
    </details>
  );
}

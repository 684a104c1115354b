import { Alert, Button } from "antd";
import { useState } from "react";
import { errorMessage } from "../../api/errors";
import type { Board } from "../../api/types";
import { InputField } from "../../components/InputField";
import { PlainForm } from "../../components/PlainForm";
import { statePaper, usePollWrite } from "./api";

/** Asks on the last day of a vote with too few ballots how many paper ballots have come and are not entered yet. */
export function ReceivedPaper({ board: { poll, received } }: { board: Board }) {
  const [typed, setTyped] = useState("");
  const digits = typed.normalize("NFKC").trim();
  const isNumber = /^\d+$/.test(digits);
  const save = usePollWrite(poll.number, () => statePaper(poll.number, Number(digits)));
  if (!received) {
    return null;
  }

  const submit = () => {
    if (isNumber) {
      save.mutate(undefined, { onSuccess: () => setTyped("") });
    }
  };
  return (
    <section className="panel panel-pad stack" aria-labelledby="received-title">
      <h2 id="received-title">登记未录入的纸质票</h2>
      <Alert type={received.owed ? "warning" : "info"} showIcon title={received.text} description={received.stated} />
      <p className="muted">
        请对照「走访」名单清点，只计已签名的票，不含已在网上表决的住户。登记的张数用于判断是否延长表决期，以最后一次登记为准；此后每录入一张即扣减一张，张数有其他变化的请重新登记。监票人将对照此后录入的张数核对。
      </p>
      <PlainForm className="stack" onSubmit={submit}>
        <InputField label="已收到、未录入的张数" value={typed} inputMode="numeric" maxLength={6} onChange={setTyped} />
        {save.error && <Alert type="warning" showIcon role="alert" title={errorMessage(save.error)} />}
        <div>
          <Button htmlType="submit" loading={save.isPending} disabled={!isNumber}>
            登记张数
          </Button>
        </div>
      </PlainForm>
    </section>
  );
}

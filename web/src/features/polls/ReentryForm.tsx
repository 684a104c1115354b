import { Alert, Button } from "antd";
import { useState } from "react";
import { once } from "../../api/client";
import { errorMessage } from "../../api/errors";
import type { Choice, Poll } from "../../api/types";
import { InputField } from "../../components/InputField";
import { PlainForm } from "../../components/PlainForm";
import { voterNumber } from "../../lib/votes";
import { enterSheet, usePollWrite } from "./api";
import { ChoiceKeys } from "./ChoiceKeys";
import { describeEntry } from "./PaperForm";

interface Reentry {
  number: string;
  choice?: Choice;
  proxy: string;
  reason: string;
}

const blank = (number = ""): Reentry => ({ number, proxy: "", reason: "" });

/** Begins the new double entry of a paper ballot that two people have miskeyed. */
export function ReentryForm({ poll }: { poll: Pick<Poll, "number" | "proxies"> }) {
  const [typed, setTyped] = useState(blank());
  const save = usePollWrite(poll.number, async (choice: Choice) => {
    const entry = { voter: voterNumber(typed.number), choice, proxy: typed.proxy.trim() || undefined };
    const { sheet, receipt } = await enterSheet(poll.number, { ...entry, again: typed.reason.trim() }, once());
    return describeEntry({ ...entry, files: [] }, sheet, receipt?.tracker);
  });
  const isComplete = Boolean(typed.number.trim() && typed.choice && typed.reason.trim());
  const submit = () => {
    if (isComplete && typed.choice) {
      save.mutate(typed.choice, { onSuccess: () => setTyped(blank()) });
    }
  };

  return (
    <details className="panel panel-pad">
      <summary>更正已计入的表决票</summary>
      <PlainForm className="stack details-body" onSubmit={submit}>
        <p className="muted">
          开票前可对照原票重新录入，再由另一人复录。两次录入一致前，原录入仍然有效；如需撤回，请在「登记不计入的表决票」中登记该票号。
        </p>
        <InputField
          label="重新录入的票号"
          value={typed.number}
          inputMode="numeric"
          maxLength={20}
          onChange={(number) => setTyped(blank(number))}
        />
        <ChoiceKeys name="reentry" value={typed.choice} onChange={(choice) => setTyped({ ...typed, choice })} />
        {poll.proxies > 0 && (
          <InputField
            label="原票的受托人（非代投票无需填写）"
            value={typed.proxy}
            maxLength={50}
            onChange={(proxy) => setTyped({ ...typed, proxy })}
          />
        )}
        <InputField
          label="差错说明（供监票人核对）"
          value={typed.reason}
          maxLength={200}
          onChange={(reason) => setTyped({ ...typed, reason })}
        />
        {save.error && <Alert type="warning" showIcon role="alert" title={errorMessage(save.error)} />}
        {save.data && <Alert type={save.data.good ? "success" : "warning"} showIcon title={save.data.text} />}
        <div>
          <Button htmlType="submit" loading={save.isPending} disabled={!isComplete}>
            重新录入
          </Button>
        </div>
      </PlainForm>
    </details>
  );
}

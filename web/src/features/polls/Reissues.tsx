import { useMutation } from "@tanstack/react-query";
import { Alert, Button } from "antd";
import { useState } from "react";
import { Link } from "react-router";
import { errorMessage } from "../../api/errors";
import type { Board } from "../../api/types";
import { InputField } from "../../components/InputField";
import { PlainForm } from "../../components/PlainForm";
import { moment } from "../../lib/dates";
import { voterNumber } from "../../lib/votes";
import { usePollWrite } from "./api";
import { findVoter, reissueLetter } from "./checks";

/** Lets the organiser give one voter a new code, and lists the codes that were issued again. */
export function Reissues({ board: { poll, may, reissues = [] } }: { board: Board }) {
  if (!poll.needs_receipt || (!may.letters && reissues.length === 0)) {
    return null;
  }
  return (
    <section className="panel panel-pad stack" aria-labelledby="reissues-title">
      <h2 id="reissues-title">补发投票码</h2>
      {may.letters && <ReissueForm number={poll.number} />}
      <ul className="versions" aria-live="polite">
        {reissues.map((r) => (
          <li key={`${r.voter} ${r.at}`} className="version">
            <p>
              {moment(r.at)} · {r.name} · <strong className="num">{r.voter} 号</strong>已补发{" "}
              {may.letters && (
                <Link to={`/polls/${encodeURIComponent(poll.number)}/letters?text=${r.voter}`}>打印新通知信</Link>
              )}
            </p>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Shows whose number was typed before that voter's code is ended. */
function ReissueForm({ number }: { number: string }) {
  const [text, setText] = useState("");
  const find = useMutation({ mutationFn: () => findVoter(number, voterNumber(text)) });
  const save = usePollWrite(number, (voter: string) => reissueLetter(number, voter));
  const change = (typed: string) => {
    setText(typed);
    find.reset();
    save.reset();
  };
  const voter = find.data;
  const error = find.error ?? save.error;

  return (
    <PlainForm className="stack" onSubmit={() => text.trim() && find.mutate()}>
      <p className="muted">通知信丢失或内容泄露的，可补发。原投票码立即作废，已投表决票不变，监票人可查看补发记录。</p>
      <InputField label="需补发的票号" value={text} inputMode="numeric" maxLength={20} onChange={change} />
      {voter === null && <Alert type="warning" showIcon role="alert" title="清册中未找到该票号，请核对。" />}
      {error && <Alert type="warning" showIcon role="alert" title={errorMessage(error)} />}
      {voter ? (
        <div className="row">
          <span role="status">
            {voter.no} 号：{voter.address} {voter.names.join("、")}
          </span>
          <Button
            danger
            loading={save.isPending}
            onClick={() => save.mutate(voter.no, { onSuccess: () => change("") })}
          >
            作废并补发
          </Button>
        </div>
      ) : (
        <div>
          <Button htmlType="submit" loading={find.isPending} disabled={!text.trim()}>
            查找表决人
          </Button>
        </div>
      )}
    </PlainForm>
  );
}

import { useQueryClient } from "@tanstack/react-query";
import { Alert, Button, Popconfirm } from "antd";
import { errorMessage } from "../../api/errors";
import { keys } from "../../api/keys";
import type { Board, Schemas } from "../../api/types";
import { Loaded } from "../../components/Loaded";
import { moment } from "../../lib/dates";
import { dialLink, grouped } from "../../lib/votes";
import { usePollWrite } from "./api";
import { recordCall, useSpotCheck } from "./checks";

type Answer = Schemas["CallInput"]["answer"];

const answerLabels: Record<Answer, string> = { voted: "确认曾投票", denied: "否认曾投票", unreached: "未能联系" };

/** Shows how the web ballots of a counted vote were cast, and the voters whom the witness asks whether they voted. */
export function SpotCheck({ board }: { board: Board }) {
  const { poll, may } = board;
  return poll.needs_receipt && poll.result && !poll.platform && may.choices ? <Panel board={board} /> : null;
}

function Panel({ board }: { board: Board }) {
  const { number } = board.poll;
  return (
    <section className="panel panel-pad stack" aria-label="网上票抽查">
      <h2>网上票抽查</h2>
      <Loaded query={useSpotCheck(number)} rows={3}>
        {(check) => (
          <>
            <Figures check={check} reissues={board.reissues?.length ?? 0} />
            {check.barred && <Alert type="warning" showIcon title={check.barred} />}
            {check.may_record && check.calls.length > 0 && (
              <p>
                请逐户询问：“您或家人是否在网上投过票？”请勿询问表决意见，也请勿由组织者代问。电话取自组织者导入的清册，如有疑问请上门核实。
              </p>
            )}
            <ul className="versions">
              {check.calls.map((call) => (
                <Call key={call.voter} number={number} call={call} mayRecord={check.may_record} />
              ))}
            </ul>
          </>
        )}
      </Loaded>
    </section>
  );
}

function Figures({ check, reissues }: { check: Schemas["SpotCheckView"]; reissues: number }) {
  const { replaced, counts } = check;
  return (
    <ul>
      <li>
        计入网上票 {grouped(check.web)} 张：最后一天投出 {grouped(check.last_day)} 张，曾更改 {grouped(check.changed)}{" "}
        张，用补发的投票码投出 {grouped(check.new_code)} 张（共补发 {grouped(reissues)} 次）。
      </li>
      <li>
        纸质票替代网上票 {grouped(replaced.length)} 张
        {replaced.length > 0 && `，请核对原票的签名：${replaced.join("、")} 号`}。
      </li>
      {counts.drawn > 0 && (
        <li>
          系统随机抽取 {counts.drawn} 名网上投票人，监票人已询问 {counts.asked} 名，其中 {counts.denied} 名否认曾投票。
        </li>
      )}
    </ul>
  );
}

function Call({ number, call, mayRecord }: { number: string; call: Schemas["CallView"]; mayRecord: boolean }) {
  const client = useQueryClient();
  const save = usePollWrite(number, async (answer: Answer) => {
    await recordCall(number, { voter: call.voter, answer });
    await client.invalidateQueries({ queryKey: keys.case(number) }); // the task warns of those who are left
  });
  const link = dialLink(call.contact);
  const button = (answer: Answer) => (
    <Button disabled={save.isPending || call.answer === answer} onClick={() => save.mutate(answer)}>
      {answerLabels[answer]}
    </Button>
  );

  return (
    <li className="version" aria-label={`${call.voter} 号`}>
      <p>
        <strong className="num">{call.voter} 号</strong> {call.address} {call.names.join("、")}{" "}
        {link ? <a href={link}>{call.contact}</a> : call.contact}
      </p>
      <p className="muted">{moment(call.cast_at)} 在网上投票</p>
      <p role="status">
        {call.answer && (
          <>
            <strong>{answerLabels[call.answer]}</strong>（{call.name} {call.at && moment(call.at)} 登记）
          </>
        )}
      </p>
      {mayRecord && call.answer !== "denied" && (
        <div className="row">
          {button("voted")}
          <Popconfirm
            title={`${call.voter} 号是否否认曾投票？`}
            description="登记后不可更改，结果是否有效须由街道决定。"
            okText="登记否认"
            onConfirm={() => save.mutate("denied")}
          >
            <Button danger disabled={save.isPending}>
              {answerLabels.denied}
            </Button>
          </Popconfirm>
          {button("unreached")}
        </div>
      )}
      {save.error && <Alert type="warning" showIcon role="alert" title={errorMessage(save.error)} />}
    </li>
  );
}

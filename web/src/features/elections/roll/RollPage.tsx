import { Alert, Button } from "antd";
import { useParams } from "react-router";
import { errorMessage } from "../../../api/errors";
import type { ElectionBoard, Electorate } from "../../../api/types";
import { AccessLog } from "../../../components/AccessLog";
import { LinkButton } from "../../../components/LinkButton";
import { Loaded } from "../../../components/Loaded";
import { ObjectionList } from "../../../components/ObjectionList";
import { PageHead, Trail } from "../../../components/PageHead";
import { Retention } from "../../../components/Retention";
import { moment, shortDay } from "../../../lib/dates";
import { grouped } from "../../../lib/votes";
import { useElection } from "../api";
import { answerRollObjection, objectToRoll, takeOverRoll, useElectorate, useRollWrite } from "./api";
import { ElectorateImport } from "./ElectorateImport";
import { EligibleVoters } from "./EligibleVoters";
import { Enrol } from "./Enrol";
import { StruckVoters } from "./StruckVoters";
import { Voters } from "./Voters";
import "./roll.css";

/** The page where an electoral roll is imported, corrected and published. */
export function Component() {
  const { number = "" } = useParams();
  const board = useElection(number);
  const roll = useElectorate(number);
  return (
    <div className="page">
      <Loaded query={board} rows={10}>
        {(b) => (
          <Loaded query={roll} rows={10}>
            {(r) => <Roll board={b} roll={r} />}
          </Loaded>
        )}
      </Loaded>
    </div>
  );
}

function Roll({ board: { case: c, day }, roll }: { board: ElectionBoard; roll: Electorate }) {
  const { number } = c;
  const { may, settled, version } = roll;
  const electionPath = `/elections/${encodeURIComponent(number)}`;
  const change = may.change && !settled;
  const correct = change || Boolean(may.restore); // single people, until the poll
  return (
    <>
      <PageHead
        trail={<Trail links={{ [electionPath]: c.title }} here="选民名单" />}
        title="选民名单"
        help={
          <span className="row case-meta">
            <span className={`tag tag-${settled ? "accent" : "grey"}`}>
              {settled ? "已确定" : version > 0 ? "待确定" : "尚未导入"}
            </span>
            {version > 0 && (
              <span>
                <strong className="num">{grouped(roll.voters)}</strong> 人，选举日 {shortDay(day)}
              </span>
            )}
            {roll.representatives && <span>由其中的 {roll.representatives} 位居民代表投票</span>}
          </span>
        }
      >
        {version > 0 && may.people && <LinkButton to={`${electionPath}/roll/print`}>打印张贴</LinkButton>}
      </PageHead>
      {roll.twice.length > 0 && <Twice of={roll.twice} />}
      <EligibleVoters number={number} roll={roll} />
      {change && roll.former && <TakeOver number={number} previous={roll.former} />}
      {change && version === 0 && <ElectorateImport number={number} first />}
      {version > 0 && may.people && <Voters number={number} groups={roll.groups} change={correct} />}
      {correct && version > 0 && <Enrol number={number} groups={roll.groups} />}
      <StruckVoters number={number} roll={roll} />
      {version > 0 && may.people && <Objections number={number} roll={roll} />}
      {change && version > 0 && <ElectorateImport number={number} first={false} />}
      {version > 0 && <Versions roll={roll} />}
      {version > 0 && may.people && <AccessLog of={roll.readings} />}
      {version > 0 && <Retention number={number} />}
    </>
  );
}

/** Starts a by-election's roll with everybody who could vote last time, to be checked and corrected. */
function TakeOver({ number, previous }: { number: string; previous: NonNullable<Electorate["former"]> }) {
  const take = useRollWrite(number, () => takeOverRoll(number));
  return (
    <section className="panel panel-pad stack" aria-labelledby="previous-title">
      <h2 id="previous-title">沿用上次名单</h2>
      <p>
        {shortDay(previous.day)}投票时的选民名单有 <strong className="num">{grouped(previous.voters)}</strong>{" "}
        人。沿用后仍须核对：新满 18 周岁或新迁入的予以补登，已迁出或去世的予以除名。
      </p>
      {take.error && <Alert type="warning" showIcon title={errorMessage(take.error)} />}
      <div>
        <Button type="primary" loading={take.isPending} onClick={() => take.mutate(undefined)}>
          沿用 {grouped(previous.voters)} 人的名单
        </Button>
      </div>
    </section>
  );
}

function Twice({ of }: { of: Electorate["twice"] }) {
  return (
    <Alert
      type="warning"
      showIcon
      title={`有 ${of.length} 人同时列入其他社区的名单。每人只能在一个社区登记，核对后方可确定名单`}
      description={
        <ul>
          {of.slice(0, 20).map((t) => (
            <li key={`${t.no}:${t.community}`}>
              第 {t.no} 号 {t.name}，同时登记于{t.community}
            </li>
          ))}
        </ul>
      }
    />
  );
}

function Objections({ number, roll }: { number: string; roll: Electorate }) {
  const add = useRollWrite(number, (o: Parameters<typeof objectToRoll>[1]) => objectToRoll(number, o));
  const answer = useRollWrite(number, (v: { id: string; body: Parameters<typeof answerRollObjection>[2] }) =>
    answerRollObjection(number, v.id, v.body),
  );
  return (
    <ObjectionList
      id="electorate"
      title="选民名单申诉"
      empty="暂无申诉"
      hint="自名单公布之日起 5 日内可以申诉，登记后在此显示；3 日内答复，全部答复后名单方可确定。被除名人员在投票日前均可申诉。"
      example="例如 00012；漏登人员无需填写"
      lineLength={10}
      answerHint="对除名的申诉，采纳后随即恢复登记，请确认该选民已不在「除名人员」中。其他申诉采纳后，请在名单中除名或补登。"
      items={roll.objections.map(({ voter, due, ...o }) => ({
        ...o,
        due: shortDay(due),
        ...(voter ? { line: `第 ${voter} 号` } : {}),
      }))}
      may={roll.may.change && (!roll.settled || roll.objections.some((o) => !o.answered))}
      mayAdd={(roll.may.change && !roll.settled) || Boolean(roll.may.restore && roll.struck?.length)}
      add={({ line, ...o }) => add.mutateAsync({ ...o, ...(line ? { voter: line } : {}) })}
      answer={(id, body) => answer.mutateAsync({ id, body })}
    />
  );
}

function Versions({ roll }: { roll: Electorate }) {
  return (
    <section className="panel" aria-labelledby="editions-title">
      <h2 id="editions-title">名单版本</h2>
      <ul className="versions">
        {roll.versions.map((v) => (
          <li key={v.version} className="version">
            <h3>
              第 {v.version} 版 {v.version === roll.version && <span className="tag tag-accent">现行</span>}
            </h3>
            <p>
              {v.why}。<strong className="num">{grouped(v.voters)}</strong> 人。
            </p>
            <p className="muted">
              {v.by} · {moment(v.at)}
            </p>
            <p className="hash num">核对码 {v.fingerprint}</p>
          </li>
        ))}
      </ul>
    </section>
  );
}

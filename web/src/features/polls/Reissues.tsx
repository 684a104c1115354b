import { Alert, Button } from "antd";
import { Link } from "react-router";
import { errorMessage } from "../../api/errors";
import type { Board } from "../../api/types";
import { moment } from "../../lib/dates";
import { usePollWrite } from "./api";
import { reissueLetter } from "./checks";
import { VoterSearch } from "./VoterSearch";

/** Lets the organiser give one voter a new code, and lists the codes that were issued again. */
export function Reissues({ board: { poll, may, reissues = [] } }: { board: Board }) {
  if (!poll.needs_receipt || (!may.letters && reissues.length === 0)) {
    return null;
  }
  return (
    <section className="panel panel-pad stack" aria-labelledby="reissues-title">
      <h2 id="reissues-title">补发投票码</h2>
      {may.letters && (
        <>
          <p className="muted">
            通知信丢失或内容泄露的，可补发。原投票码立即作废，已投表决票不变，监票人可查看补发记录。
          </p>
          <VoterSearch number={poll.number} label="补发对象的姓名、房号或票号">
            {(voter, clear) => <Reissue key={voter.no} number={poll.number} voter={voter.no} onDone={clear} />}
          </VoterSearch>
        </>
      )}
      <ul className="versions" aria-live="polite">
        {reissues.map((r) => (
          <li key={`${r.voter} ${r.at}`} className="version">
            <p>
              {moment(r.at)} · {r.name} · <strong className="num">{r.voter} 号</strong>已补发{" "}
              {may.letters && (
                <Link to={`/polls/${encodeURIComponent(poll.number)}/letters?voter=${r.voter}`}>
                  打印新通知信和表决票
                </Link>
              )}
            </p>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Ends the code of the voter who was found, or leads to another copy of the ballot paper alone. */
function Reissue({ number, voter, onDone }: { number: string; voter: string; onDone: () => void }) {
  const save = usePollWrite(number, () => reissueLetter(number, voter));
  return (
    <>
      {save.error && <Alert type="warning" showIcon role="alert" title={errorMessage(save.error)} />}
      <div className="row">
        <Button danger loading={save.isPending} onClick={() => save.mutate(undefined, { onSuccess: onDone })}>
          作废并补发
        </Button>
        <Link to={`/polls/${encodeURIComponent(number)}/sheets?voter=${voter}`}>仅重印表决票</Link>
      </div>
    </>
  );
}

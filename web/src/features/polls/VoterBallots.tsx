import type { Poll } from "../../api/types";
import { EmptyState, Loaded } from "../../components/Loaded";
import { FileList } from "../../components/Uploads";
import { moment } from "../../lib/dates";
import { channelLabels, choiceLabels, groupedCode } from "../../lib/votes";
import { useBallotsOf } from "./api";
import { VoterSearch } from "./VoterSearch";

/** Finds a voter, and lists that voter's ballots. */
export function VoterBallots({ poll }: { poll: Poll }) {
  return (
    <section className="panel panel-pad stack" aria-labelledby="versions-of">
      <h2 id="versions-of">查询历次投票</h2>
      <VoterSearch number={poll.number} label="表决人的姓名、房号或票号">
        {(voter) => <Ballots number={poll.number} no={voter.no} />}
      </VoterSearch>
    </section>
  );
}

/** Lists all ballots of one voter. The last one counts. */
function Ballots({ number, no }: { number: string; no: string }) {
  const query = useBallotsOf(number, no);
  return (
    <Loaded query={query} rows={2}>
      {({ items }) =>
        items.length === 0 ? (
          <EmptyState
            title={`${no} 号暂无已计入的表决票`}
            hint="已交回但待复录或未计入的表决票，请在「走访」名单中查看。"
          />
        ) : (
          <ol className="versions">
            {items.map((b) => (
              <li key={b.n} className="version">
                <p>
                  第 {b.n} 次 · {channelLabels[b.channel] ?? b.channel} · {moment(b.at)}{" "}
                  <span className={`tag ${b.counts ? "tag-accent" : "tag-grey"}`}>
                    {b.counts ? "计入" : "已被替代"}
                  </span>
                </p>
                <p>
                  {b.choice ? (
                    <strong>{choiceLabels[b.choice]}</strong>
                  ) : (
                    <span className="muted">表决意见在截止前不公开</span>
                  )}
                  {b.tracker && <span className="num"> 回执 {groupedCode(b.tracker)}</span>}
                </p>
                {b.by && (
                  <p className="muted">
                    {b.by} 录入{b.second ? `，${b.second} ${b.channel === "door" ? "见证" : "复录"}` : ""}
                    {b.proxy ? `；由 ${b.proxy} 受托代投` : ""}
                  </p>
                )}
                {b.files.length > 0 && <FileList files={b.files} />}
              </li>
            ))}
          </ol>
        )
      }
    </Loaded>
  );
}

import { ClockCircleOutlined } from "@ant-design/icons";
import type { Board } from "../../api/types";
import { endMoment, longMoment } from "../../lib/dates";
import { amount, unreachable } from "../../lib/votes";
import { silentWord } from "./uncounted";

/** Shows whether the vote will pass and what remains to do, at the top of the board. */
export function PollForecast({ board }: { board: Board }) {
  const { poll } = board;
  return (
    <div className="sentence sentence-large poll-answer">
      <ClockCircleOutlined aria-hidden className="tone-normal" />
      <div>
        <p>
          <strong>{headline(board)}</strong>
        </p>
        <When board={board} />
        {poll.state === "open" && <p>{board.prospects.text}</p>}
        {poll.state === "open" && <Needs board={board} />}
      </div>
    </div>
  );
}

function headline({ poll, forecast, prospects, outcome }: Board): string {
  switch (poll.state) {
    case "preparing":
      if (poll.platform || prospects.postponed) {
        return prospects.text;
      }
      return poll.roll > 0 ? "清册已导入，表决尚未开始。" : "暂无清册，导入清册并公示后方可表决。";
    case "open":
      return forecast ? forecast.text : "表决进行中，各选项票数在截止前不公开。";
    default:
      return outcome.text;
  }
}

function When({ board: { poll, left } }: { board: Board }) {
  if (poll.platform) {
    return null;
  }
  if (!poll.opens || !poll.closes) {
    return <p className="muted">表决时间尚未确定。</p>;
  }
  return (
    <p>
      {longMoment(poll.opens)} 至 {endMoment(poll.closes)}
      {poll.extended > 0 ? `（已延期 ${poll.extended} 次）` : ""}
      {left ? `，${left.text}` : ""}
    </p>
  );
}

/** Shows how many more votes the poll needs, in each measure by which it is counted. */
function Needs({ board: { measures, forecast, sheets } }: { board: Board }) {
  if (!forecast || forecast.prospect === "fails") {
    return null;
  }
  return (
    <ul className="needs">
      {forecast.needs.map((n) => {
        const m = measures.find((one) => one.measure === n.measure);
        const say = (v: number) => `${amount(n.measure, v)} ${m?.unit}`;
        return (
          <li key={n.measure}>
            {m?.title}：尚有 {say(n.left)}
            {silentWord(sheets)}
            {n.participants > 0 ? `；距规定参与比例尚差 ${say(n.participants)}` : ""}
            {unreachable(n.yes)
              ? "；即使其余全部同意，也无法达到通过比例"
              : n.yes > 0
                ? `；再有 ${say(n.yes)}同意即达到通过比例`
                : "；按当前票数已达到通过比例"}
            {!unreachable(n.yes_for_certainty) && n.yes_for_certainty > n.yes
              ? `，如需确保最终达到该比例，须再有 ${say(n.yes_for_certainty)}同意`
              : ""}
            。
          </li>
        );
      })}
    </ul>
  );
}

import { CheckCircleOutlined, MinusCircleOutlined } from "@ant-design/icons";
import type { Board, Measure } from "../../api/types";
import { amount } from "../../lib/votes";
import { whySealed } from "./entry";
import { silentWord } from "./uncounted";

/**
 * A bar of the votes cast out of all eligible ones, with the thresholds marked. A poll has one bar for each measure by
 * which it is counted: voters, or their floor area.
 */
export function Bar({ board, of }: { board: Board; of: Measure }) {
  const { totals, turnout } = board;
  const { measure: m, title, unit, tests } = of;
  const all = turnout.all[m];
  const parts = totals
    ? [
        { key: "yes", words: "同意", n: totals.yes[m] },
        { key: "no", words: "不同意", n: totals.no[m] },
        { key: "abstain", words: "弃权", n: totals.abstain[m] },
      ]
    : [{ key: "cast", words: "已表决", n: turnout.cast[m] }];
  const rest = listUncast(board, m).map((p) => ({ ...p, key: "silent" }));
  return (
    <section className="panel panel-pad bar-panel" aria-label={title}>
      <h2>{title}</h2>
      <p className="bar-turnout">
        已表决 <strong className="num">{amount(m, turnout.cast[m])}</strong>/
        <span className="num">{amount(m, all)}</span> {unit}
      </p>
      <div className="bar-wrap" aria-hidden>
        <div className="bar">
          {[...parts, ...rest].map((p) => (
            <span key={p.words} className={`bar-part bar-${p.key}`} style={{ flexGrow: p.n }} />
          ))}
        </div>
        {tests.map(
          (t) =>
            t.least && (
              <span key={t.key} className={`bar-mark ${markOf(t)}`} style={{ left: `${(t.least / all) * 100}%` }} />
            ),
        )}
      </div>
      <ul className="bar-legend">
        {[...parts, ...rest].map((p) => (
          <li key={p.words}>
            <span className={`bar-key bar-${p.key}`} aria-hidden /> {p.words}{" "}
            <span className="num">{amount(m, p.n)}</span>
          </li>
        ))}
      </ul>
      <ul className="standings">
        {tests.map((t) => (
          <TestLine key={t.key} of={t} over={Boolean(board.poll.result)} />
        ))}
      </ul>
      {!totals && <p className="muted">{covered(board)}</p>}
    </section>
  );
}

/** Divides the voters without a ballot that counts. The count tells those apart whose ballot was set aside. */
function listUncast({ poll, sheets, turnout }: Board, m: Measure["measure"]) {
  const uncast = turnout.all[m] - turnout.cast[m];
  const uncounted = poll.result?.uncounted?.all[m];
  if (uncounted === undefined) {
    return [{ words: silentWord(sheets), n: uncast }];
  }
  return [
    { words: "交票未计入", n: uncounted },
    { words: "未表决", n: uncast - uncounted },
  ];
}

/** Says why the totals of the choices are not shown. */
function covered({ poll, secrecy }: Board): string {
  if (secrecy.restricted) {
    return poll.withhold_areas
      ? "本次表决不公布各选项的面积合计，此处仅显示参与情况。"
      : "经办人在计票前仅可查看参与情况。";
  }
  return whySealed(poll);
}

type Test = Measure["tests"][number];

const markOf = (t: Test) => (t.quorum ? "bar-mark-quorum" : "bar-mark-consent");

function TestLine({ of: t, over }: { of: Test; over: boolean }) {
  return (
    <li className={t.met ? "standing standing-met" : "standing"}>
      {t.met ? <CheckCircleOutlined aria-hidden /> : <MinusCircleOutlined aria-hidden />}
      <span>
        <span className={`bar-tick ${markOf(t)}`} aria-hidden />
        {t.title} <strong className="num">{t.shown}</strong>
        <span className="muted">
          （需 {t.ratio}
          {t.needed ? `，即至少 ${t.needed}` : "，暂无人参与"}）
        </span>{" "}
        {t.met ? (over ? "达到" : "现已达到") : over ? "未达到" : "尚未达到"}
      </span>
    </li>
  );
}

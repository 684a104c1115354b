import type { BallotOutcome, ElectionBallot, Quorum } from "../../api/types";
import { grouped } from "../../lib/votes";

const tones: Record<BallotOutcome["state"], string> = {
  counting: "grey",
  unconfirmed: "yellow",
  failed: "red",
  open: "yellow",
  decided: "accent",
};

/** A tag with the outcome of one round of voting. */
export function OutcomeTag({ of }: { of: BallotOutcome }) {
  return <span className={`tag tag-${tones[of.state]}`}>{of.label}</span>;
}

/** The turnout against the threshold. Until all stations are counted, it is that of the counted ones. */
export function QuorumLine({ of: q, counted, stations }: { of: Quorum; counted: number; stations: number }) {
  const whole = counted >= stations;
  const rule = q.rule ? `须${q.rule}，至少 ${grouped(q.need)} 人` : "本次投票无参加人数要求";
  if (counted === 0) {
    return (
      <span className="num">
        名单 {grouped(q.voters)} 人；{q.rule && "参加投票人数"}
        {rule}
      </span>
    );
  }
  return (
    <span className="num">
      {!whole && `已核对 ${counted} / ${stations} 个投票站：`}参加投票 {grouped(q.took)} / {grouped(q.voters)} 人，
      <strong>{q.share}</strong>；{rule}
      {q.rule && "，"}
      {q.missing > 0 ? (
        <strong className={whole ? "quorum-short" : undefined}>
          {whole ? "差" : "尚差"} {grouped(q.missing)} 人
        </strong>
      ) : (
        q.rule && "已达到"
      )}
    </span>
  );
}

/** The turnout of a ballot, with the number by which it is measured. */
export function BallotQuorum({ of: b }: { of: ElectionBallot }) {
  const sheets = b.sheets.filter((s) => s.state !== "void");
  const counted = b.result ? sheets.length : sheets.filter((s) => s.agreed || s.left_out).length;
  return (
    <p>
      <QuorumLine of={b.quorum} counted={counted} stations={sheets.length} />{" "}
      <span className="muted">（按{b.quorum.basis}计算）</span>
    </p>
  );
}

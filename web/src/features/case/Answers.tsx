import type { CaseProps } from "../../app/feature";
import { AnswerDots } from "../../components/AnswerDots";
import { Fold } from "../../components/Fold";
import { answersByStage, counter, isCounted, isMany, isOpen, isOpposed, markLabel, tally } from "../../lib/answers";
import { isReport } from "./Reports";

/** Up to this many answers of a running stage are shown at once. */
const unfolded = 12;

/**
 * Counts the answers in stages that ask many units, and in consultations where somebody has objected. The first stage
 * that is still running is expanded, unless it has too many tasks.
 */
export function Answers({ detail }: CaseProps) {
  const stages = answersByStage(detail.tasks.filter((t) => !isReport(detail, t))).filter(
    (h) => isMany(h) || (isCounted(h) && isOpposed(h)),
  );
  const running = stages.find((h) => h.tasks.some(isOpen) && h.tasks.length <= unfolded);
  return stages.map((h) => {
    const counts = tally(h.tasks).map(([mark, n]) => `${markLabel(mark, h.tasks)} ${n} ${counter(h.tasks)}`);
    return (
      <Fold key={h.stage} title={h.title} summary={counts.join("，")} open={h === running}>
        <AnswerDots of={h} />
      </Fold>
    );
  });
}

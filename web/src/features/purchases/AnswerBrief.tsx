import type { SlotProps } from "../../app/feature";
import { stageDocuments } from "./documents/stages";
import TaskDocuments from "./documents/TaskDocuments";
import EvaluationPanel from "./evaluation/EvaluationPanel";
import { followsEvaluation } from "./evaluation/stages";
import PlacementBrief from "./notices/PlacementBrief";
import { Letters } from "./suppliers/Letters";
import { handlesObjections } from "./suppliers/stages";

/**
 * Extra information beside a task of a purchase: warnings about its notices, the suppliers' objections, the bid
 * evaluation, and the stage's documents.
 */
export default function AnswerBrief(props: SlotProps["answerBrief"]) {
  return (
    <>
      {props.detail.case.kind === "purchase" && <PlacementBrief {...props} />}
      {handlesObjections(props.detail, props.stage) && <Letters number={props.detail.case.number} inTask />}
      {followsEvaluation(props.detail, props.stage) && <EvaluationPanel detail={props.detail} />}
      {stageDocuments(props.detail, props.stage) && <TaskDocuments {...props} />}
    </>
  );
}

import type { CaseProps } from "../../../app/feature";
import EvaluationPanel from "../evaluation/EvaluationPanel";
import { LatePlacements } from "../notices/LatePlacements";
import { FinalPrices } from "./FinalPrices";
import { Letters } from "./Letters";
import { Lots } from "./Lots";
import { Offers } from "./Offers";
import { StartRemedy } from "./StartRemedy";

/** The suppliers' letters and offers on the page of a purchase. */
export default function CasePanels({ detail }: CaseProps) {
  return (
    <>
      <LatePlacements number={detail.case.number} />
      <Lots number={detail.case.number} />
      <Letters number={detail.case.number} />
      {detail.case.kind === "purchase" && <StartRemedy number={detail.case.number} />}
      <FinalPrices detail={detail} />
      <Offers number={detail.case.number} />
      <EvaluationPanel detail={detail} />
    </>
  );
}

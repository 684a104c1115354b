import type { CaseProps } from "../../../app/feature";
import { Letters } from "./Letters";
import { Offers } from "./Offers";

/** The suppliers' letters and offers on the page of a purchase. */
export default function CasePanels({ detail }: CaseProps) {
  return (
    <>
      <Letters number={detail.case.number} />
      <Offers number={detail.case.number} />
    </>
  );
}

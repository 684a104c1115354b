import { Loaded } from "../../components/Loaded";
import { useCase } from "../../components/useCase";
import { CaseTimes } from "./CaseTimes";

interface Props {
  number: string;
  /** The id of the selected step. */
  selected?: string;
  onSelect: (step: string | undefined) => void;
}

/** Shows the days and deadlines of a case. */
export function CaseFlow({ number }: Props) {
  return <Loaded query={useCase(number)}>{(detail) => <CaseTimes detail={detail} />}</Loaded>;
}

export default CaseFlow;

import { useParams } from "react-router";
import { Loaded } from "../../components/Loaded";
import { useCase } from "../../components/useCase";
import { Documents } from "../../components/documents/Documents";

/** The approval form of a case, or the receipt of a refusal. */
export function Component() {
  const { number = "" } = useParams();
  return (
    <Loaded query={useCase(number)} rows={12}>
      {(detail) => <Documents kind={detail.procedure.refuses ? "receipt" : "approval"} cases={[number]} />}
    </Loaded>
  );
}

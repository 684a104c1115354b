import { useSearchParams } from "react-router";
import { choiceOf } from "../../components/documents/choice";
import { Documents } from "../../components/documents/Documents";

/** The documents that the query names. */
export function Component() {
  const [query] = useSearchParams();
  return <Documents {...choiceOf(query)} />;
}

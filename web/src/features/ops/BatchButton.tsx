import { Button } from "antd";
import { useState } from "react";
import { useOperates } from "./api";
import { BatchDialog } from "./BatchDialog";
import { casesOf, type Source } from "./batch";
import { useBatchRemedies } from "./batchApi";

/**
 * Lets an operator apply a remedy to all that a list of cases or an incident holds. It is absent if the list has a
 * filter that a batch does not know, since the batch would then take more than the list shows.
 */
export function BatchButton({ filter, incidents }: { filter?: object; incidents?: Source["incidents"] }) {
  const [isOpen, setOpen] = useState(false);
  const offers = useBatchRemedies(incidents?.kind, isOpen).data;
  const cases = filter && casesOf(filter);
  if (!useOperates() || !(cases || incidents)) {
    return null;
  }
  return (
    <>
      <Button onClick={() => setOpen(true)}>批量处置…</Button>
      {isOpen && offers && <BatchDialog source={{ cases, incidents }} offers={offers} onClose={() => setOpen(false)} />}
    </>
  );
}

import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { keys } from "../../api/keys";
import type { ActionOffer, CaseDetail, Me, Task } from "../../api/types";
import { MeContext } from "../../app/session";
import { useSignatures } from "./useSignatures";

const me = { posts: [{ role: "street.head" }] } as Me;
const procedure = { stages: [{ name: "approval", seat: { role: "street.head" } }] };
const answer = { action: "answer" } as ActionOffer;

it.each([
  ["a whole case at once", false, undefined, true],
  ["a long case not before an answer is chosen", true, undefined, false],
  ["a long case when an answer is chosen", true, answer, true],
])("requests the graph of %s", (_, abridged, offer, isRequested) => {
  const detail = { case: { number: "N" }, procedure, tasks: [], abridged } as unknown as CaseDetail;
  const client = new QueryClient();
  const Signatures = () => useSignatures(detail, { stage: "review" } as Task, offer).count;
  renderToStaticMarkup(
    <QueryClientProvider client={client}>
      <MeContext value={me}>
        <Signatures />
      </MeContext>
    </QueryClientProvider>,
  );
  expect(client.getQueryState(keys.case("N", "graph")) !== undefined).toBe(isRequested);
});

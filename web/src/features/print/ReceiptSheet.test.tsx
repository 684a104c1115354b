import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { keys } from "../../api/keys";
import type { CaseDetail } from "../../api/types";
import { ReceiptSheet } from "./ReceiptSheet";

const at = "2026-12-01T02:00:00Z";

test("a receipt is sealed with the name of its day", () => {
  const client = new QueryClient();
  const issued = { seq: 2, type: "receipt.issued", at, data: { receipt: "1", text: "予以拒绝" } };
  client.setQueryData(keys.case("1", "events"), { pages: [[issued]], pageParams: [0] });
  client.setQueryData(keys.units, [{ code: "01", name: "书香社区", former: [{ name: "文化社区", until: "2026-12-02T02:00:00Z" }] }]);
  const detail = { case: { number: "1", unit: "01", unit_name: "书香社区", started_at: at }, filing: { form: {} }, head: {} };
  const html = renderToStaticMarkup(
    <QueryClientProvider client={client}>
      <ReceiptSheet detail={detail as unknown as CaseDetail} />
    </QueryClientProvider>,
  );
  expect(html).toContain("文化社区居民委员会");
});

import { renderToStaticMarkup } from "react-dom/server";
import { expect, test, vi } from "vitest";
import type { CaseDetail } from "../../api/types";
import { ReceiptSheet } from "./ReceiptSheet";

const at = "2026-12-01T02:00:00Z";

vi.mock("../../components/useCase", () => ({
  useEvents: () => ({ data: [{ seq: 2, type: "receipt.issued", at, data: { receipt: "1", text: "予以拒绝" } }] }),
}));
vi.mock("../../components/useUnits", () => ({
  useUnits: () => ({
    data: [{ code: "01", name: "书香社区", former: [{ name: "文化社区", until: "2026-12-02T02:00:00Z" }] }],
  }),
}));

test("a receipt is sealed with the name of its day", () => {
  const detail = { case: { unit: "01", unit_name: "书香社区", started_at: at }, filing: { form: {} }, head: {} };
  const html = renderToStaticMarkup(<ReceiptSheet detail={detail as unknown as CaseDetail} />);
  expect(html).toContain("文化社区居民委员会");
});

import { renderToStaticMarkup } from "react-dom/server";
import { expect, test, vi } from "vitest";
import type { CaseDetail } from "../../api/types";
import { CaseSummary } from "./CaseSummary";

vi.mock("../../components/useUnitName", () => ({ useUnitName: () => (code: string) => code }));

const detail = (form: Record<string, string>) =>
  ({
    case: { title: "燃气安全宣传" },
    filing: {
      form,
      schema: { properties: { content: { title: "社区做什么" }, reason: { title: "理由" } } },
      ui: { brief: ["content"], stressed: ["reason"] },
    },
  }) as unknown as CaseDetail;

test("a stressed field is shown only when it is filled in", () => {
  const html = (form: Record<string, string>) => renderToStaticMarkup(<CaseSummary detail={detail(form)} />);
  expect(html({ content: "发传单" })).not.toContain("理由");
  expect(html({ content: "发传单", reason: "执法由本局负责" })).toContain("执法由本局负责");
});

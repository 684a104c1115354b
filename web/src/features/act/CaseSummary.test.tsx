import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { keys } from "../../api/keys";
import type { CaseDetail } from "../../api/types";
import { CaseSummary } from "./CaseSummary";

function summary(of: unknown) {
  const client = new QueryClient();
  client.setQueryData(keys.units, [{ code: "01", name: "东关街道" }]);
  return renderToStaticMarkup(
    <QueryClientProvider client={client}>
      <CaseSummary detail={of as CaseDetail} />
    </QueryClientProvider>,
  );
}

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
  const html = (form: Record<string, string>) => summary(detail(form));
  expect(html({ content: "发传单" })).not.toContain("理由");
  expect(html({ content: "发传单", reason: "执法由本局负责" })).toContain("执法由本局负责");
});

test("many communities begin with their number", () => {
  const filing = {
    form: { communities: Array.from({ length: 13 }, (_, i) => `c${i}`) },
    schema: { properties: { communities: { title: "涉及社区", type: "array" } } },
    ui: { brief: ["communities"], widgets: { communities: "units:community" } },
  };
  expect(summary({ case: {}, filing })).toContain(">共 13 个社区；");
});

test("a group of checkboxes names those that are ticked", () => {
  const box = (title: string) => ({ type: "boolean", title });
  const html = (demands: Record<string, boolean>) => {
    const properties = {
      demands: {
        title: "另外要求社区",
        properties: { plaque: box("挂牌"), ledger: box("另建台账"), rank: box("考核排名") },
      },
    };
    return summary({ case: {}, filing: { form: { demands }, schema: { properties }, ui: { stressed: ["demands"] } } });
  };
  expect(html({ plaque: false, ledger: true, rank: true })).toContain(">另建台账、考核排名<");
  expect(html({ plaque: false })).not.toContain("另外要求社区");
});

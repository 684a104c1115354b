import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { keys } from "../../api/keys";
import type { CaseDetail } from "../../api/types";
import { TaskFacts } from "./TaskFacts";

function facts(properties: object, form: object, ui = {}, matter: object = { line: "", facts: [] }, defined = false) {
  const client = new QueryClient();
  client.setQueryData(keys.units, [{ code: "01", name: "东关街道" }]);
  const detail = {
    filing: { form, schema: { properties }, ui },
    matter,
    procedure: { defined },
  } as unknown as CaseDetail;
  return renderToStaticMarkup(
    <QueryClientProvider client={client}>
      <TaskFacts detail={detail} named={defined ? [] : Object.keys(properties)} edited={[]} />
    </QueryClientProvider>,
  ).replace(/<[^>]+>/g, "");
}

test("a field is shown once, and only when it is filled in", () => {
  const properties = { budget: { title: "预算金额" }, reason: { title: "理由" } };
  const matter = { line: "助餐", facts: [{ title: "预算", text: "96 万元", fields: ["budget"] }] };
  expect(facts(properties, { budget: 960000 }, {}, matter)).toBe("助餐预算96 万元");
});

test.each(["参加 培训", "参加…"])("the long text %s of a definition follows the amounts, with its label", (line) => {
  const matter = { line, facts: [{ title: "金额", text: "9 元" }] };
  expect(facts({ why: { title: "理由" } }, { why: "参加\n培训" }, {}, matter, true)).toBe("金额9 元理由参加\n培训");
});

test("many communities begin with their number", () => {
  const form = { communities: Array.from({ length: 13 }, (_, i) => `c${i}`) };
  const ui = { widgets: { communities: "units:community" } };
  expect(facts({ communities: { title: "涉及社区", type: "array" } }, form, ui)).toContain("涉及社区共 13 个社区");
});

test("a list of rows is a table, without empty columns and without a total", () => {
  const columns = { name: { title: "供应商" }, price: { title: "报价" }, why: { title: "理由" } };
  const properties = { quotes: { title: "比价", items: { properties: columns } } };
  const ui = { widgets: { "quotes.price": "money" } };
  expect(facts(properties, { quotes: [{ name: "安康", price: 100 }] }, ui)).toBe("比价序号供应商报价1安康1.00 元");
});

test("a group of checkboxes names those that are ticked", () => {
  const box = (title: string) => ({ type: "boolean", title });
  const properties = { demands: { title: "另外要求社区", properties: { plaque: box("挂牌"), rank: box("考核排名") } } };
  expect(facts(properties, { demands: { plaque: false, rank: true } })).toBe("另外要求社区考核排名");
  expect(facts(properties, { demands: { plaque: false } })).toBe("");
});

test("a fact stays beside another field whose title begins alike", () => {
  const properties = { budget: { title: "预算金额" }, line: { title: "预算项目" } };
  const matter = { line: "", facts: [{ title: "预算", text: "96 万元", fields: ["budget"] }] };
  expect(facts(properties, { budget: 960000, line: "养老" }, {}, matter)).toBe("预算96 万元预算项目养老");
});

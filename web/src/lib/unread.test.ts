import { expect, it } from "vitest";
import type { Finding, FormData } from "../api/types";
import type { FieldSchema } from "./form";
import { checkReadable } from "./unread";

const schema: FieldSchema = {
  properties: {
    amount: { type: "integer", title: "金额" },
    from: { type: "string", format: "date", title: "开始" },
    quotes: { items: { properties: { price: { type: "integer", title: "报价" } } } },
  },
};

async function run(form: FormData) {
  const findings: Finding[] = [{ level: "block", code: "form.required", field: "amount", message: "请填写金额" }];
  const result = await checkReadable(form, schema, async (sent) => ({ findings, sent }));
  return { sent: result.sent, said: result.findings.map((f) => `${f.field} ${f.message}`) };
}

it("keeps unread text from the server, and blocks its field", async () => {
  expect(
    await run({ title: "音响", amount: "1200,50元", from: "下周", quotes: [{ price: 1 }, { price: "1,2元" }] }),
  ).toEqual({
    sent: { title: "音响", quotes: [{ price: 1 }, {}] },
    said: ["amount 请先确认「金额」", "from 请先确认「开始」", "quotes.1.price 请先确认「报价」"],
  });
});

it("leaves a readable form and its findings alone", async () => {
  const form = { from: "2026-10-26", quotes: [{ price: 1 }] };
  expect(await run(form)).toEqual({ sent: form, said: ["amount 请填写金额"] });
});

// The console's half of a test that compares the marks 必填 with what the server refuses. It leaves out each field of each
// form in turn, and writes down the mark and the request. TestFormsMarkWhatTheServerRefuses sends these requests.
import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { App, Form } from "antd";
import type { ReactNode } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { MemoryRouter } from "react-router";
import { expect, it } from "vitest";
import type { Contract, ContractTerms, Me } from "../../../api/types";
import { MeContext } from "../../../app/session";
import { EntryFields, type EntryTarget, entryOf, requiredMark, type Values } from "./EntryForm";
import { TermsFields } from "./RegisterPage";
import { emptyLine, type Line } from "./schedule";
import { initialTerms, type TermsForm, termsOf } from "./terms";

const day = "2026-09-21";
const text = "双方九月十八日的书面材料";
const me = { user: { id: "li" }, posts: [], now: `${day}T09:00:00+08:00` } as unknown as Me;

function render(form: ReactNode): string {
  return renderToStaticMarkup(
    <QueryClientProvider client={new QueryClient()}>
      <MemoryRouter>
        <App component={false}>
          <MeContext.Provider value={me}>{form}</MeContext.Provider>
        </App>
      </MemoryRouter>
    </QueryClientProvider>,
  );
}

/** A request of a form. The book is one that the server's half knows by that name. */
interface Probe {
  form: string;
  book: string;
  without?: string;
  marked?: boolean;
  body: unknown;
}

const meals = { name: "助餐", fen: 10_000_00 };
const stage = { name: "全年", due: "2027-07-31", paid: 0, items: [meals] };
const plain = {
  terms: { channel: "below_limit", provider: { name: "春晖" } },
  places: [{ code: "0101", name: "槐荫社区" }],
  lines: [],
  stages: [stage],
};
const advanced = { ...plain, accepted: 2_500_00, earned: 2_500_00, earned_open: true };

/** What the forms read of the books, where that differs from the plain contract. */
const views: Record<string, object> = {
  "under the law": { ...plain, terms: { ...plain.terms, channel: "talks" } },
  "two items": { ...plain, stages: [{ ...stage, items: [meals, { name: "助浴", fen: 4_000_00 }] }] },
  "advance earned": { ...advanced, stages: [{ ...stage, advance: true }] },
};

interface Sample {
  /** What sets it apart from the other samples of its kind. */
  variant?: string;
  book?: string;
  subject?: object;
  values: object;
}

const first = { place: 1 };
const served = { community: "0101", day, people: 30, text };
const heard = { asked: 20, satisfied: 19 };
const passed = { day, group: "甲、乙", items: [{ verdict: "passed" }], early: text };
const reduced = { day, items: [{ verdict: "reduced", fen: 8_000_00, why: text }] };
const bond = { bond: { kind: "performance", title: "履约保证金" } };
const ended = { ground: "agreement", day, text };
const paid = { fen: 100, day, voucher: "P9" };

const samples: Record<EntryTarget["kind"], Sample[]> = {
  work: [
    { subject: first, values: served },
    { variant: "with opinions", subject: first, values: { ...served, ...heard, opinion: text } },
  ],
  acceptance: [
    { subject: first, values: passed },
    { variant: "with opinions", subject: first, values: { ...passed, ...heard, text } },
    { variant: "reduced", subject: first, values: reduced },
    { variant: "under the law", book: "under the law", subject: first, values: { ...passed, ...heard, text } },
  ],
  payment: [{ book: "accepted", subject: first, values: { ...paid, invoice: "1", payee: "春晖", account: "62" } }],
  already_paid: [{ subject: first, values: { ...paid, invoice: "1", payee: "春晖", account: "62" } }],
  change: [{ subject: first, values: { day: "2027-06-30", text } }],
  undo: [{ book: "accepted", subject: { seq: 3, text }, values: { text } }],
  review: [
    { book: "unreviewed", subject: { seq: 1, text }, values: { approved: true } },
    { variant: "refused", book: "unreviewed", subject: { seq: 1, text }, values: { approved: false, text } },
  ],
  refund: [
    { subject: bond, values: { day } },
    { variant: "withheld", subject: bond, values: { day, kept: 100, text } },
  ],
  fund: [{ values: { year: 2027, fen: 100, basis: "财预〔2027〕12号" } }],
  supplement: [{ values: { number: "补1", day, text, name: "加餐", due: "2027-06-30", item: "晚餐", fen: 100 } }],
  renumbering: [{ values: { number: "HT-17", text } }],
  void: [{ values: { text } }],
  settlement: [{ book: "grant", values: { fen: 100, day, text } }],
  return: [{ book: "overpaid", values: paid }],
  termination: [{ values: ended }, { variant: "advance", book: "advance earned", values: { ...ended, earned: 0 } }],
  reduction: [
    { values: { cuts: { "1.1": 100 }, day, text } },
    { variant: "two items", book: "two items", values: { cuts: { "1.1": 100, "1.2": 100 }, day, text } },
  ],
  write_off: [{ book: "overpaid", values: { fen: 100, day, name: "司法所", text } }],
};

/** Returns a copy of a dialog's values without the field that has an id, such as items_0_fen. */
function leaveOut(values: object, id: string): object {
  const copy = structuredClone(values);
  const path = id.split("_");
  const last = path.pop() ?? "";
  const parent = path.reduce<object>((at, key) => Reflect.get(at, key), copy);
  Reflect.deleteProperty(parent, last);
  return copy;
}

function probeEntry(kind: string, { variant, book = "plain", subject, values }: Sample): Probe[] {
  const form = variant ? `${kind}, ${variant}` : kind;
  const target = { kind, ...subject } as EntryTarget;
  const contract = (views[book] ?? plain) as Contract;
  const bodyOf = (typed: object) => entryOf(target, contract, typed as Values);
  const page = render(
    <Form initialValues={values} requiredMark={requiredMark}>
      <EntryFields of={contract} target={target} />
    </Form>,
  );

  const probes = [...page.matchAll(/<label for="([^"]+)".*?<\/label>/g)].map(([label, id = ""]) => ({
    form,
    book,
    without: id,
    marked: label.includes(">必填<"),
    body: bodyOf(leaveOut(values, id)),
  }));
  return [{ form, book, body: bodyOf(values) }, ...probes];
}

const line: Line = {
  ...emptyLine,
  name: "全年",
  due: "2027-07-31",
  item: "助餐",
  standard: "每日 30 份",
  fen: 10_000_00,
};
const partner = { name: "示例-暖阳", code: "91350100M000100Y43" };
const terms: TermsForm = {
  ...initialTerms(day),
  number: "HT-1",
  title: "社区助餐服务",
  item: "助餐服务",
  channel: "talks",
  provider: "示例-春晖",
  code: "52510100MJ0000018W",
  partners: [partner],
  communities: ["0101"],
  approval: "财采〔2026〕3号",
  distinct: text,
  renamed: text,
  term: { ...initialTerms(day).term, from: day, until: "2027-07-31" },
  budget: 12_000_00,
  granted: 10_000_00,
  basis: "预算〔2026〕1号",
  bid: 100_00,
  performance: 500_00,
  back: "2027-07-31",
  lines: [line],
};

/** The registration's fields by their labels, each as it is when left blank. */
const blanks: Record<string, Partial<TermsForm>> = {
  合同编号: { number: "" },
  合同名称: { title: "" },
  采购品目: { item: "" },
  采购方式: { channel: undefined },
  承接单位: { provider: "" },
  统一社会信用代码: { code: "" },
  "更名情况（名称与以往合同不一致时填写）": { renamed: "" },
  服务社区: { communities: [] },
  "采购办件编号（选填）": { case: "" },
  "非招标方式批准文号（达到招标数额时填写）": { approval: "" },
  "与相近品目的区别（选填）": { distinct: "" },
  "联合体成员 2 的名称": { partners: [{ ...partner, name: "" }] },
  "联合体成员 2 的信用代码": { partners: [{ ...partner, code: "" }] },
  签订日期: { signed: "" },
  履行开始日期: { term: { ...terms.term, from: "" } },
  履行截止日期: { term: { ...terms.term, until: "" } },
  "验收后付款期限（日）": { within: undefined },
  采购预算: { budget: undefined },
  已批复预算的年度: { year: undefined },
  该年度预算: { granted: undefined },
  预算批复文件: { basis: "" },
  "投标保证金（选填）": { bid: undefined },
  "履约保证金（选填）": { performance: undefined },
  履约保证金退还截止日期: { back: "" },
  节点: { lines: [{ ...line, name: "" }] },
  节点完成日期: { lines: [{ ...line, due: "" }] },
  服务内容: { lines: [{ ...line, item: "" }] },
  验收标准: { lines: [{ ...line, standard: "" }] },
  金额: { lines: [{ ...line, fen: undefined }] },
};

function probeRegistration(): Probe[] {
  const bodyOf = (typed: TermsForm) => termsOf(typed, typed.channel as ContractTerms["channel"]);
  const page = render(<TermsFields f={terms} set={() => undefined} known={undefined} dated={false} />);
  const labels = [...page.matchAll(/<label for="[^"]+">([^<]+)<\/label>( <span class="must">)?/g)];
  expect(labels.map(([, label]) => label)).toEqual(Object.keys(blanks));

  const registration = { form: "registration", book: "none" };
  const probes = labels.map(([, label = "", mark]) => ({
    ...registration,
    without: label,
    marked: Boolean(mark),
    body: bodyOf({ ...terms, ...blanks[label] }),
  }));
  return [{ ...registration, body: bodyOf(terms) }, ...probes];
}

it("has the marks and sends the requests that the server's test knows", async () => {
  const entries = Object.entries(samples).flatMap(([kind, all]) => all.flatMap((sample) => probeEntry(kind, sample)));
  const lines = [...probeRegistration(), ...entries].map((probe) => `${JSON.stringify(probe)}\n`);
  await expect(lines.join("")).toMatchFileSnapshot("../../../../../server/purchases/testdata/forms.jsonl");
}, 60_000);

it("sends a typed 0 as 0, and the computed share of the advance for a blank", () => {
  const earnedOf = (earned?: number) =>
    entryOf({ kind: "termination" }, advanced as unknown as Contract, { ...ended, earned } as Values).termination
      ?.earned;
  expect([earnedOf(0), earnedOf(100), earnedOf()]).toEqual([0, 100, 2_500_00]);
});

it("does not send what the registration no longer shows", () => {
  const sent = termsOf({ ...terms, case: "XW-CG-2026-001" }, "talks");
  expect([sent.approval, sent.distinct]).toEqual([undefined, undefined]);
  expect(sent.bonds?.map((b) => b.kind)).toEqual(["performance"]);
});

// Creates new fields, steps and other parts of a procedure definition. Each starts with valid defaults, so that the dry
// run keeps working while the user fills it in.

import { resume } from "./change";
import { newLetter, placeDocument, withRefusalLetters } from "./issue";
import { conditionOptions, fieldTypes } from "./labels";
import { newElection, newVote } from "./linked";
import { officeOf } from "./offices";
import { fieldOf, insertLine, type Placed, placeOf, placesOf, putLine, reachOf, type Spot } from "./order";
import { proposePayment } from "./payment";
import { filer } from "./people";
import { recode, withTarget } from "./references";
import type { Answer, Basis, Clock, Connection, Definition, Field, Line, Period, Post, Stage, Test } from "./types";

/** Returns a sentence that quotes the open fields by which neighbours tell residents' applications apart, or "". */
function describeBenefit(d: Definition): string {
  const open = d.public ? d.form.filter((f) => !f.at && !f.optional && !f.when?.length && !f.only?.length) : [];
  const isBenefit = (f: Field) => f.type === "money" && /(补贴|津贴|补助|资助|救助|申请|发放)金额/.test(f.title);
  const quoted = [open.find((f) => f.name === d.concerned), open.find(isBenefit)];
  const clauses = quoted.flatMap((f) => (f && !d.title?.includes(`{${f.name}}`) ? [`${f.title}：{${f.name}}`] : []));
  return clauses.length > 0 ? `${clauses.join("；")}。` : "";
}

/**
 * Returns an internal name that users never see. It is random, because versions are compared by name and a counter
 * would reuse the name of a deleted item. It has no underscore, which the form uses for nested fields.
 */
export function uniqueName(d: Definition, first: string): string {
  const text = JSON.stringify(d);
  for (;;) {
    const name = `${first}${Math.floor(Math.random() * 10)}${Math.random().toString(36).slice(2, 7)}`;
    if (!text.includes(name)) {
      return name;
    }
  }
}

export function unused(title: string, taken: string[]): string {
  let free = title;
  for (let n = 2; taken.includes(free); n++) {
    free = `${title} ${n}`;
  }
  return free;
}

export const ownBasis: Basis = { text: "本区设定", tag: "D" };
/** Whether a basis names a source. An empty one counts as the district's own choice. */
export const namesSource = (basis?: Basis) => !["", ownBasis.text].includes(basis?.text.trim() ?? "");
export const workdays = (n: number): Period => ({ n, unit: "workday" });
export const days = (n: number): Period => ({ n, unit: "day" });

/** The code of the answer that ends a stage in which everybody must agree (会签). */
export const refusal = "object";

/** Changes the type of a field, and keeps the settings that the new type supports. */
export function withType(f: Field, type: Field["type"]): Field {
  const ofUnits = type === "unit" || type === "units";
  return {
    ...f,
    type,
    choices:
      type === "choice" || type === "choices" ? (f.choices ?? [{ title: "选项一" }, { title: "选项二" }]) : undefined,
    level: ofUnits ? (f.level ?? "community") : undefined,
    columns: type === "rows" ? (f.columns ?? [{ name: `${f.name}a`, title: "名称", type: "text" }]) : undefined,
    places: undefined,
    unit: undefined,
    least: undefined,
    most: undefined,
    within: undefined,
    ahead: undefined,
    happened: undefined,
    computed: undefined,
  };
}

export function newField(d: Definition, type: Field["type"], title = fieldTypes[type]): Field {
  const taken = d.form.map((f) => f.title);
  return withType({ name: uniqueName(d, "f"), title: unused(title, taken), type }, type);
}

export function newColumn(d: Definition, title: string): Field {
  return { name: uniqueName(d, "c"), title, type: "text" };
}

/** Residents choose their community: that is how their matter finds its people. */
function withCommunity(d: Definition): Definition {
  const fits = (f?: Field) => f?.type === "unit" && f.level === "community" && !f.at;
  if (fieldOf(d, d.concerned)?.level === "street") {
    return d;
  }
  const field = [fieldOf(d, d.concerned), ...d.form].find(fits) ?? newField(d, "unit", "所在社区");
  return { ...d, concerned: field.name, form: d.form.includes(field) ? d.form : [...d.form, field] };
}

/** Residents may leave a telephone for text messages. `withReaders` makes it private. */
function withTelephone(d: Definition): Definition {
  if (d.form.some((f) => f.type === "phone" && !f.at)) {
    return d;
  }

  const field: Field = { ...newField(d, "phone", "联系电话"), optional: true, help: "用于接收补正和办理结果的通知" };
  // If the form gets further telephones, messages still go to the one with this name.
  const isTaken = [...d.form, ...placesOf(d), ...(d.clocks ?? [])].some((part) => part.name === "phone");
  return { ...d, form: [...d.form, isTaken ? field : { ...field, name: "phone" }] };
}

/** Lets residents file the procedure, and adds the fields and the letters of refusal that they need. */
export function openedToResidents(d: Definition): Definition {
  return { ...withRefusalLetters(withTelephone(withCommunity(d))), public: true };
}

/** The usual hearing of objections to a display: the superior investigates them, and may refuse the application. */
export function newHearing(d: Definition, at: Placed) {
  return { who: d.above, refuses: reachOf(d, at).find((p) => p.line.end?.state === "rejected")?.name };
}

function newClock(d: Definition): Clock {
  const taken = (d.clocks ?? []).map((k) => k.title);
  return { name: uniqueName(d, "k"), title: unused("全程时限", taken), within: [workdays(15)], basis: ownBasis };
}

/** A clock comes with the line that starts it. */
export function addClock(d: Definition): [Definition, string] {
  const clock = newClock(d);
  const start: Line = { name: uniqueName(d, "s"), clock: { do: "start", clock: clock.name } };
  return [insertLine({ ...d, clocks: [...(d.clocks ?? []), clock] }, { index: 0 }, start), clock.name];
}

export function newAnswer(d: Definition, stage: Stage, label: string): Answer {
  const taken = stage.answers.map((a) => a.label);
  return { answer: uniqueName(d, "a"), label: unused(label, taken) };
}

/** Returns the name of an end without approval among the lines in reach. If there is none, the order gets one. */
export function withRejectedEnd(d: Definition, reach: Placed[]): [Definition, string] {
  const found = reach.find((p) => p.line.end?.state === "rejected" && !p.line.when?.length);
  if (found) {
    return [d, found.name];
  }
  const name = uniqueName(d, "s");
  const end: Line["end"] = { state: "rejected", text: "未予批准", letter: d.public ? newLetter(d) : undefined };
  return [insertLine(d, { index: d.order.length }, { name, end }), name];
}

export function newTest(d: Definition, of: string): Test {
  if (of === filer) {
    return { of, is: [] };
  }
  const type = of.includes(".") ? "number" : fieldOf(d, of)?.type; // only the figure of a vote has a dot
  if (type === "number" || type === "money") {
    return { of, at_least: type === "money" ? 1_000_000 : 10 ** (fieldOf(d, of)?.places ?? 0) };
  }
  if (type === "date") {
    return { of, before: { n: 1, unit: "year" } };
  }
  const [first] = conditionOptions(d, of);
  return { of, is: first ? [first.value] : [] };
}

/** Makes one answer the refusal of a stage, or none. */
export function withRefusal(d: Definition, stage: string, code: string | undefined): Definition {
  if (code === refusal) {
    return d;
  }
  const none = recode(d, stage, refusal, uniqueName(d, "a"));
  return code ? recode(none, stage, code, refusal) : none;
}

/** Where all must sign, the red answer is the one that ends it. */
export function withSignMode(d: Definition, name: string, sign: Stage["sign"]): Definition {
  const line = placeOf(d, name)?.line;
  if (!line?.ask) {
    return d;
  }
  const quorum = sign === "quorum" ? (line.ask.quorum ?? { share: { num: 1, den: 2, strict: true } }) : undefined;
  const next = putLine(d, { ...line, ask: { ...line.ask, sign, quorum } });
  const { answers } = line.ask;
  const lacks =
    (sign === "all" || sign === "in_turn" || sign === "quorum") && !answers.some((a) => a.answer === refusal);
  return lacks ? withRefusal(next, name, answers.find((a) => a.danger || a.means === "refusal")?.answer) : next;
}

/** Adds the stage at which a cashier pays: one of the unit that approves above it, if that has the post. It may ask for what that may. */
export function addPayment(d: Definition, spot: Spot, posts: Post[], name = uniqueName(d, "s")): Definition {
  const above = placesOf(d).find((p) => p.parent === spot.parent && p.lane === spot.lane && p.index === spot.index - 1);
  const { who = d.above, supplement } = above?.line.ask ?? {};
  const level = (officeOf(who.role) ?? posts.find((p) => p.role === (who.role ?? d.above.role)))?.level;
  const cashier = posts.find((p) => p.level === level && p.name.includes("出纳"));
  const payment = proposePayment(insertLine(d, spot, { name }), name);
  const namesPayee = Boolean(payment.payees?.length || payment.accounts?.length);
  // A changed amount is always approved again. A changed payee is so only if the case goes back to the approvers.
  const returnsToCashier = supplement && !spot.parent && !namesPayee;
  const ask: Stage = {
    title: cashier ? "出纳付款" : "付款",
    does: "付款",
    who: cashier ? { role: cashier.role, at: who.at, units: who.units } : who,
    within: [workdays(3)],
    basis: ownBasis,
    answers: [{ answer: "done", label: "已付款", means: "done", pays: true }],
    payment,
    supplement: returnsToCashier ? withTarget(supplement, name) : supplement,
  };
  return insertLine(d, spot, { name, ask });
}

/** What can be added, in the groups in which it is offered. All groups but the first are folded. */
export const additions = {
  常用: {
    approve: ["审批环节", "同意或不同意"],
    handle: ["办理环节", "办理后继续流转"],
    pay: ["付款", "核对金额和收款人"],
    copy: ["抄送", "仅告知，无需答复"],
    own: ["发起人办理", "如由发起人提交发票"],
    display: ["公示", "期满后继续流转"],
    issue: ["出具文书", "决定书、告知书、批复"],
    enter: ["记入台账", "将字段登记至台账"],
  },
  表决和选举: {
    vote: ["业主表决", "通过后继续流转"],
    election: ["选举", "居委会换届选举"],
  },
  公开和等待: {
    notice: ["公告", "发布后继续流转"],
    wait: ["等待", "按时长或日期等待"],
  },
  分支: {
    go: ["条件跳转", "符合条件时跳转"],
    side: ["同时办理", "各分支完成后流转"],
    each: ["分单位办理", "各单位分别办理"],
    every: ["定期办理", "如每月、每年一次"],
  },
  外部系统: {
    call: ["发送至外部系统", "送达后继续流转"],
    system: ["等待外部系统答复", "对方反馈事实或结果"],
  },
  其他: {
    clock: ["时限", "起算、暂停、延长"],
    open: ["发起其他事项", "等待子办件办结"],
    phase: ["转入执行", "已批准，开始执行"],
    change: ["执行期间变更", "如死亡、迁出、标准调整"],
    end: ["办结", "结束本办件"],
  },
} as const;

type KeysOf<T> = T extends unknown ? keyof T : never;
export type Addition = KeysOf<(typeof additions)[keyof typeof additions]>;

/** Adds a line, with the field or the clock without which it makes no sense. It answers with the name of the line. */
export function addLine(
  old: Definition,
  spot: Spot,
  what: Addition,
  connections: Connection[] = [],
  posts: Post[] = [],
): [Definition, string] {
  let d = old;
  const name = uniqueName(d, "s");
  if (what === "pay") {
    const form = d.form.some((f) => f.type === "money") ? d.form : [...d.form, newField(d, "money", "付款金额")];
    return [addPayment({ ...d, form }, spot, posts, name), name];
  }
  const empty = insertLine(d, spot, { name });
  const here = placeOf(empty, name);
  const ends = (here ? reachOf(empty, here) : []).filter((p) => p.line.end && !p.line.when?.length);
  const unitsOf = (of?: string) => {
    const level = fieldOf(d, of)?.level;
    const roles = { community: "community.director", street: "street.office", department: "department.clerk" };
    return level ? { at: "unit", role: roles[level] } : d.above;
  };
  const who = unitsOf(here?.within.find((p) => p.line.each)?.line.each?.of);
  const titles = placesOf(d).flatMap((p) => p.line.ask?.title ?? []);
  const stage = (title: string, does: string, answers: Answer[], by = who): Stage => ({
    title: unused(title, titles),
    does,
    who: by,
    within: [workdays(3)],
    basis: ownBasis,
    answers,
  });
  const handles = (title: string, by = who) =>
    stage(title, "办理", [{ answer: "done", label: "已办理", means: "done" }], by);
  const inner = (title: string, by = who): Line[] => [{ name: uniqueName(d, "s"), ask: handles(title, by) }];
  const needs = (type: Field["type"], title: string, fits: (f: Field) => boolean = () => true) => {
    const field = d.form.find((f) => f.type === type && fits(f)) ?? newField(d, type, title);
    d = d.form.includes(field) ? d : { ...d, form: [...d.form, field] };
    return field.name;
  };
  // The system that the definition uses already, or else the district's first. The checker says so if there is none.
  const system = (use: "sends" | "answers") => {
    const usable = connections.filter((c) => c[use] && !c.disabled).map((c) => c.name);
    const used = placesOf(d).flatMap((p) => p.line.call?.connection ?? p.line.ask?.system ?? []);
    return used.find((c) => usable.includes(c)) ?? usable[0] ?? "外部系统";
  };
  const verbs: Record<Exclude<Addition, "pay">, () => Line> = {
    approve: () => {
      const [ending, to] = withRejectedEnd(d, ends);
      d = ending;
      const no: Answer = { answer: refusal, label: "不同意", means: "refusal", opinion: true, danger: true };
      return { ask: stage("审批", "审批", [{ answer: "agree", label: "同意", means: "consent" }, withTarget(no, to)]) };
    },
    handle: () => ({ ask: handles("办理") }),
    own: () => ({ ask: handles("本人办理", { at: filer }) }),
    change: () => {
      const ask = handles("登记变更");
      const answers = ask.answers.map((a) => ({ ...a, label: "登记", opinion: true }));
      return { ask: { ...ask, answers, anytime: true, within: undefined, undated: "发生变更时办理" } };
    },
    call: () => ({ call: { title: "发送至外部系统", connection: system("sends"), who: d.above } }),
    system: () => ({
      ask: {
        ...stage("等待处理结果", "反馈处理结果", [{ answer: "done", label: "已办理", means: "done" }]),
        system: system("answers"),
      },
    }),
    copy: () => ({ copy: { who, why: "请知悉" } }),
    display: () => ({
      show: {
        title: `${d.name}公示`,
        text: `现将「${d.title || d.name}」予以公示。${describeBenefit(d)}如有异议，请在公示期内提出。`,
        for: days(7),
        basis: ownBasis,
        signed: "{case.handler}",
        hearing: here && !spot.parent ? newHearing(empty, here) : undefined,
      },
    }),
    notice: () => ({ show: { title: `${d.name}公告`, text: "特此公告。", signed: "{case.handler}" } }),
    wait: () => ({ wait: { title: "期限届满", for: days(7), basis: ownBasis } }),
    go: () => {
      const of = d.form.find((f) => ["choice", "choices", "yes", "money", "number"].includes(f.type));
      return { when: [newTest(d, of?.name ?? "")], go: ends[0]?.name ?? d.order[0]?.name ?? name };
    },
    side: () => ({ side: [{ do: inner("并行分支一") }, { do: inner("并行分支二") }] }),
    each: () => {
      const of = needs("units", "承办社区");
      return { each: { of, do: inner("各单位办理", unitsOf(of)) } };
    },
    every: () => ({ every: { period: { n: 1, unit: "month" }, times: 3, basis: ownBasis, do: inner("报告进展") } }),
    clock: () => {
      const clock = d.clocks?.[0] ?? newClock(d);
      const act = d.clocks?.length ? "stop" : "start";
      d = d.clocks?.length ? d : { ...d, clocks: [clock] };
      return { clock: { do: act, clock: clock.name } };
    },
    enter: () => {
      const names = needs("text", "名称", (f) => !f.optional && !f.at && !f.when?.length && !f.only?.length);
      return { enter: { register: `${d.name.slice(0, 18)}台账`, fields: [names], readers: "case", key: "case" } };
    },
    issue: () => ({
      issue: {
        title: `${d.name.slice(0, 40)}告知书`,
        text: "{case.filed}提出的申请（编号 {case.number}），经审核，予以同意。\n特此告知。",
        signed: "{case.approver}",
        applicant: d.public,
        means: "consent",
      },
    }),
    vote: () => ({ open: newVote() }),
    election: () => ({ open: newElection(d) }),
    open: () => ({ open: { kind: "" } }),
    phase: () => ({ phase: "已批准，开始执行" }),
    end: () => ({ end: { state: "completed", text: "已按程序办结" } }),
  };
  const line: Line = { name, ...verbs[what]() };
  if (what === "change") {
    // No line leads to a change, so it stands after all others.
    return [{ ...d, order: [...d.order, line, { name: uniqueName(d, "s"), go: resume }] }, name];
  }
  if (what === "vote") {
    // It goes on only if the vote passes.
    const lost: Line = {
      name: uniqueName(d, "s"),
      when: [{ of: name, is: ["rejected"] }],
      end: { state: "rejected", text: "业主表决未通过" },
    };
    d = insertLine(d, spot, lost);
  }
  d = insertLine(d, spot, line);
  return [line.issue ? placeDocument(d, name) : d, name];
}

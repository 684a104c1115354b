import type { CaseDetail, EventView } from "../../api/types";
import { plainDay } from "../../lib/dates";
import { actorTitle, isSystem } from "../../lib/names";
import { confirmationStage } from "../../lib/stages";

// Condenses the event log of a case into the lines of its history, as the case page shows them.

/** One line of the history: a person's action or a result, with the events that belong to it. */
export interface Line {
  event: EventView;
  /** The number of similar events that the line stands for. */
  count: number;
  /** Whose tasks, or which child cases, they concern. */
  about: string[];
  /** The notices that the act has published. */
  notices: EventView[];
  /** Says how a later action has replaced it, such as 已撤回 (taken back). */
  replaced?: string;
}

/** The members of the payloads that the history reads. */
interface Payload {
  task?: string;
  stage?: string;
  label?: string;
  title?: string;
  subject?: string;
  name?: string;
  kind?: string;
  notice?: string;
  corrects?: string;
  retracts?: boolean;
  case?: string;
  ballot?: number;
  since?: number;
  answer?: number | string;
  goes_back?: boolean;
  recused?: unknown;
  cause?: string;
  missing?: string[];
  outcome?: { result: string };
  happened?: { day: string };
  day?: { same_text?: boolean };
  wrong_files?: string[];
}

export const payloadOf = (e: EventView) => (e.data ?? {}) as Payload;

/** What the system records as the result of people's acts. */
const results = [
  "case.closed",
  "case.stopped",
  "case.joined",
  "case.migrated",
  "notice.posted",
  "list.published",
  "receipt.issued",
  "letter.issued",
  "ballot.counted",
  "child.opened",
  "child.refused",
  "child.ended",
  "objection.raised",
  "correction.dropped",
  "case.corrected",
  "opinion.corrected",
];

/** What people do, or what is recorded in their name, that decides nothing. */
const routine = ["task.read", "stage.entered", "stage.left", "task.blocked", "task.unblocked", "task.redated"];

/** Whether an event is a person's act or a result. The others are reminders and system records. */
export function isMain(e: EventView): boolean {
  // Only that line says why a task went to a substitute.
  if (results.includes(e.type) || (e.type === "task.opened" && payloadOf(e).recused)) {
    return true;
  }
  return !isSystem(e.actor) && !routine.includes(e.type);
}

/** The stage that each event belongs to, by its number. A notice or a count belongs to the stage that was last entered or left. */
export function stagesOf(events: EventView[], tasks: Pick<CaseDetail["tasks"][number], "id" | "stage">[]) {
  const ofTask = new Map(tasks.map((t) => [t.id, t.stage]));
  const stages = new Map<number, string | undefined>();
  let current: string | undefined;
  for (const e of events) {
    const { stage, task = "" } = payloadOf(e);
    current = e.type.startsWith("stage.") || e.type === "task.answered" ? stage : current;
    const follows = e.type === "notice.posted" || e.type === "ballot.counted";
    stages.set(e.seq, stage ?? ofTask.get(task) ?? (follows ? current : undefined));
  }
  return stages;
}

/** Finds the events whose result a later one has replaced, and says how, by their numbers. */
export function findReplaced(events: EventView[]): Map<number, string> {
  const replaced = new Map<number, string>();
  let wentBack = 0;
  for (const [i, e] of events.entries()) {
    const p = payloadOf(e);
    const mark = (word: string, type: string, matches: (of: Payload, seq: number) => boolean) => {
      for (const o of events.slice(0, i).filter((o) => o.type === type && matches(payloadOf(o), o.seq))) {
        replaced.set(o.seq, word);
      }
    };
    if (e.type === "case.corrected") {
      wentBack = p.goes_back ? e.seq : wentBack;
      mark("内容已更正", "task.answered", (_, seq) => seq === p.since && !p.ballot);
      mark("以更正结果为准", "ballot.counted", (of) => (of.ballot ?? 0) >= (p.ballot ?? Number.POSITIVE_INFINITY));
    } else if (e.type === "ballot.counted") {
      mark("以重新计票结果为准", e.type, (of, seq) => of.ballot === p.ballot && !replaced.has(seq));
    } else if (e.type === "opinion.corrected") {
      const isOnlyRedated = p.day?.same_text && !p.wrong_files?.length;
      mark(isOnlyRedated ? "日期已更正" : "意见已更正", "task.answered", (_, seq) => seq === p.answer);
    } else if (e.type === "task.reopened" || (e.type === "task.closed" && p.cause === "taken_back")) {
      mark("已撤回", "task.answered", (of) => of.task === p.task);
    } else if (e.type === "notice.posted" && p.corrects) {
      mark(p.retracts ? "已作废" : "已更正", e.type, (of) => of.notice === p.corrects);
    } else if (e.type === "receipt.issued") {
      mark("已重新出具", e.type, () => true);
    } else if (e.type === "receipt.set_aside") {
      mark("已被撤销", "receipt.issued", (_, seq) => !replaced.has(seq));
    } else if (e.type === "stage.entered" && wentBack > 0 && p.stage !== confirmationStage) {
      mark("更正后重办", "task.answered", (of, seq) => of.stage === p.stage && seq < wentBack);
    }
  }
  return replaced;
}

/** Joins events, oldest first, into lines: what one act did to many, what the system said of many at once, and an act with its notices. */
export function linesOf(events: EventView[], replaced = new Map<number, string>()): Line[] {
  const lines: Line[] = [];
  for (const e of events) {
    const last = lines.at(-1);
    const about = e.about ? [e.about] : [];
    if (last && areAlike(last.event, e)) {
      last.count++;
      last.about.push(...about);
    } else if (last && isPublishedBy(last.event, e)) {
      last.notices.push(e);
    } else if (!last || !isEffectOf(last.event, e)) {
      lines.push({ event: e, count: 1, about, notices: [], replaced: replaced.get(e.seq) });
    }
  }
  return lines;
}

const areSimultaneous = (a: EventView, b: EventView) => Math.abs(Date.parse(b.at) - Date.parse(a.at)) < 60_000;
const haveOneCommand = (a: EventView, b: EventView) => Boolean(a.command) && a.command === b.command;

function areAlike(a: EventView, b: EventView): boolean {
  if (a.type !== b.type || a.actor.user !== b.actor.user) {
    return false;
  }
  if (a.type === "task.urged") {
    return haveOneCommand(a, b);
  }
  if (a.type === "child.opened") {
    return areSimultaneous(a, b);
  }
  const isBare = (e: EventView) => isSystem(e.actor) && !e.note && !e.attachments?.length;
  return isBare(a) && isBare(b) && a.text === b.text && areSimultaneous(a, b);
}

function isPublishedBy(act: EventView, e: EventView): boolean {
  const follows = !isSystem(act.actor) && act.type !== "notice.posted" && areSimultaneous(act, e);
  // The sentence of an incomplete notice says what it lacks.
  return follows && e.type === "notice.posted" && isSystem(e.actor) && !payloadOf(e).missing;
}

/** Whether an event only says that an act has closed a task or stopped a clock. */
function isEffectOf(act: EventView, e: EventView): boolean {
  const isEffect = e.type === "task.closed" || e.type === "clock.stopped" || e.type === "clock.started";
  return isEffect && !isSystem(e.actor) && haveOneCommand(act, e);
}

/** Whether an event opens the case of a supplier's letter, which a clerk may have entered but has not raised. */
const isSuppliersLetter = (e: EventView) =>
  e.type === "child.opened" &&
  ["purchase-inquiry", "purchase-challenge", "purchase-complaint"].includes(payloadOf(e).kind ?? "");

/** The sentence of a line. */
export function textOf({ event, count }: Line): string {
  if (count === 1 && isSuppliersLetter(event)) {
    const { name, case: number } = payloadOf(event);
    const how = event.actor.role === "supplier" ? "在网上提出" : "登记";
    return `收到供应商的${name}（${number}），由 ${actorTitle(event.actor)} ${how}。`;
  }
  if (count === 1) {
    return event.text;
  }
  const by = isSystem(event.actor) ? "系统" : `${actorTitle(event.actor)} `;
  switch (event.type) {
    case "task.urged":
      return `${by}已催办 ${count} 家。`;
    case "child.opened":
      return `${by}已发起 ${count} 件子办件。`;
    default:
      return `${event.text} 共 ${count} 处`;
  }
}

/** A line in few words: who did what. The titles of its notices follow. */
export function shortTextOf(line: Line): string {
  const { actor, type } = line.event;
  const p = payloadOf(line.event);
  const name = actorTitle({ name: actor.name, for_name: actor.for_name });
  const who = p.happened ? `${name}（补录，${plainDay(p.happened.day)}办理）` : name;
  if (line.notices.length > 0 && type === "task.answered") {
    return `${who} 发布`;
  }
  if (type === "task.answered") {
    return `${who}：${p.label?.replace(/…$/, "")}`;
  }
  if (type === "case.started") {
    return `${actor.name} 发起${line.notices.length > 0 ? "，发布" : ""}`;
  }
  if (type === "notice.posted" && isSystem(actor)) {
    return `发布《${p.subject ?? p.title}》`;
  }
  if (isSuppliersLetter(line.event) && line.count === 1) {
    return `收到供应商的${p.name}`;
  }
  if (type === "child.opened" && line.count === 1) {
    return `${isSystem(actor) ? "" : `${name} `}发起${p.name}`;
  }
  if (type === "child.ended" && p.outcome) {
    return `${p.name}：${p.outcome.result}`;
  }
  return textOf(line).replace(/。$/, "");
}

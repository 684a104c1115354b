import type { ActionOffer, CaseDetail, CaseGraph, Me, Post, Task } from "../../api/types";
import { confirmationStage } from "../../lib/stages";
import { answersOf } from "./actions";

// One person may be responsible for several consecutive stages that only need an approval, and can then approve them
// with one click. This file predicts which stages those are. The server still checks each answer on its own.

type Stage = CaseDetail["procedure"]["stages"][number];

/** An answer that the user gives together with the one in the form. */
export interface Signature {
  stage: string;
  title: string;
  answer: string;
  label: string;
  post: Post;
}

/** Returns the one answer of a stage that consents and needs no input, if it has such an answer. */
export function consentOf(stage: Stage | undefined) {
  const [option, other] = stage?.options.filter((o) => o.effect === "forward" && o.consents) ?? [];
  if (!stage || !option || other || stage.corrects || stage.system || stage.name === confirmationStage) {
    return undefined;
  }
  const { opinion, attachment, danger, to, stands, opens, joins, pays, told } = option;
  return [opinion, attachment, danger, to, stands, opens, joins, pays, told].some(Boolean) ? undefined : option;
}

/** Whether an answer can be given now, without any input. */
function isPlain({ allowed, needs }: ActionOffer): boolean {
  const needsDay = needs.earlier_only || needs.asks_day;
  return allowed && !(needs.opinion || needs.attachment || needs.target || needs.form || needsDay);
}

/** Returns the answer among a task's offers that approves without any input. A vote, a hearing and a witness have none. */
export function findApproval(detail: CaseDetail, offers: ActionOffer[]): ActionOffer | undefined {
  const task = detail.tasks.find((t) => t.id === offers[0]?.task);
  if (!task || task.sign === "quorum" || task.sign === "collect" || task.holder.role === "vote.witness") {
    return undefined;
  }
  const consent = consentOf(detail.procedure.stages.find((s) => s.name === task.stage));
  return consent && offers.find((o) => o.answer === consent.answer && isPlain(o));
}

/** Whether a task is the user's own to decide, with no question or prepared answer that has to be read first. */
export function isOwn(t: Task): boolean {
  return t.my && t.state === "open" && !(t.for || t.added || t.owner || t.asked || t.preparation || t.optional);
}

/** Whether a task shows a result or a warning that the first one, which the user has read, does not. */
function showsMore({ brief }: Task, first: Pick<Task, "brief">): boolean {
  const parts = (b: Task["brief"]) =>
    [b?.headline, ...(b?.tables ?? []), ...(b?.findings?.filter((f) => f.level !== "ok") ?? [])]
      .filter(Boolean)
      .map((part) => JSON.stringify(part));
  return parts(brief).some((part) => !parts(first.brief).includes(part));
}

/** Returns the user's posts in a role. The role of an office, such as office.street.民政科, belongs to all its members. */
export function postsIn(role: string, me: Me): Post[] {
  const office = role.match(/^office\.\w+\.(.+)/)?.[1];
  if (!office) {
    return me.posts.filter((p) => p.role === role);
  }
  const keyOf = (name = "") => name.replace(/\s/g, "").replace(/公室$/, "");
  return me.posts.filter((p) => keyOf(p.office) === keyOf(office)).map((p) => ({ ...p, role, role_name: office }));
}

const unitLeaders = ["street.head", "department.head", "community.director", "party.secretary"];

/** Returns the post in which the user holds the first task as the filer's leader, if that gives him a later stage too. */
function predictLeadersPost({ seat }: Stage, detail: CaseDetail, first: Task, me: Me): Post | undefined {
  const askedAs = detail.procedure.stages.find((s) => s.name === first.stage)?.seat.leader;
  const posts = me.posts.filter((p) => p.unit === first.holder.unit);
  const post = posts.find((p) => p.role === first.holder.role);
  const isInStreet = /^(own\.)?street\./.test(first.holder.role ?? "");
  const isInReach = seat.where === "initiator" || (seat.where === "streets" && isInStreet);
  const wasHandedOn = first.seat && !first.recused;
  // Each stage has its own substitute above the filer's unit.
  const standsInFromAbove = first.recused && first.holder.unit !== detail.case.unit;
  if (!askedAs || wasHandedOn || standsInFromAbove || !isInReach) {
    return undefined;
  }
  if (seat.leader) {
    // The superior is asked in place of a missing office head.
    const mayBeOfficeHead = Boolean(first.holder.user) && posts.some((p) => p.heads_office);
    const isSuperior = askedAs === "superior" || !mayBeOfficeHead;
    return (seat.leader === "superior" ? isSuperior : askedAs === "office") ? post : undefined;
  }
  // A unit's leader is recused from his own request, and its other leader stands in.
  const isFilersSeat = seat.role === detail.case.initiator_role && unitLeaders.includes(seat.role);
  return isFilersSeat ? post : undefined;
}

/** Returns the post in which the user will probably hold a stage that has not opened yet. */
function predictPost({ seat }: Stage, detail: CaseDetail, first: Task, me: Me): Post | undefined {
  const mayNameAnother = seat.leader || (seat.user && seat.user !== me.user.id);
  const posts = mayNameAnother ? [] : postsIn(seat.role, me);
  if (seat.units) {
    return posts.find((p) => seat.units?.split(" ").includes(p.unit));
  }
  const near = posts.find((p) => p.unit === detail.case.unit || p.unit === first.holder.unit);
  if (seat.where === "streets" || seat.where === "district") {
    return near ?? (posts.length === 1 ? posts[0] : undefined);
  }
  return seat.where === "initiator" || seat.where === "communities" ? near : undefined;
}

/** Returns the stage that certainly follows a stage's consent. Where it depends on the form, the case's graph tells. */
function findNext(stage: Stage, detail: CaseDetail, graph?: CaseGraph): Stage | undefined {
  const option = consentOf(stage);
  const from = graph?.steps.find((s) => s.stages?.includes(stage.name));
  const ways = graph?.steps.filter(
    (s) => !s.exception && graph.edges.some((e) => e.from === from?.id && e.to === s.id && !e.back),
  );
  const [step, another] = ways?.filter((s) => s.kind !== "end") ?? [];
  // A branch of a definition names its condition even if the case has no other way.
  const drawn = !another && (!step?.when || (step.line && ways?.length === 1)) ? step?.stages : undefined;
  const [name, other] = option?.then ?? (option?.last || option?.after ? undefined : drawn) ?? [];
  const endsAlone = !stage.sign || stage.sign === "any";
  return endsAlone && !other ? detail.procedure.stages.find((s) => s.name === name) : undefined;
}

/** Lists what the user can sign together with an answer: own tasks that are open beside it, then the stages that follow. */
export function planSignatures(detail: CaseDetail, offer: ActionOffer, me: Me, graph?: CaseGraph): Signature[] {
  const stageOf = (t: Task) => detail.procedure.stages.find((s) => s.name === t.stage);
  const first = detail.tasks.find((t) => t.id === offer.task);
  const start = first && stageOf(first);
  if (!first || !start || !isOwn({ ...first, asked: undefined }) || !isPlain(offer)) {
    return [];
  }
  if (offer.action !== "answer" || consentOf(start)?.answer !== offer.answer) {
    return [];
  }
  const plan: Signature[] = [];
  const add = (stage?: Stage, post?: Post) => {
    const option = consentOf(stage);
    const isNew = stage !== start && !plan.some((s) => s.stage === stage?.name);
    if (!stage || !post || !option || !isNew) {
      return false;
    }
    plan.push({ stage: stage.name, title: stage.title, answer: option.answer, label: option.label, post });
    return true;
  };
  const isAwaited = (t: Task) => (t.state === "open" || t.state === "blocked") && !t.optional;
  const beside = detail.tasks.filter((t) => isAwaited(t) && t.stage !== first.stage);
  for (const t of beside.filter((t) => isOwn(t) && !showsMore(t, first))) {
    const consent = consentOf(stageOf(t))?.answer;
    const post = postsIn(t.holder.role ?? "", me).find((p) => p.unit === t.holder.unit);
    if (answersOf(detail.actions, t.id).some((o) => o.answer === consent && isPlain(o))) {
      add(stageOf(t), post);
    }
  }
  // The next stage opens only when all that runs beside this one is done.
  let next = beside.length === plan.length ? findNext(start, detail, graph) : undefined;
  const postAt = (s: Stage) => predictLeadersPost(s, detail, first, me) ?? predictPost(s, detail, first, me);
  while (next && add(next, postAt(next))) {
    next = findNext(next, detail, graph);
  }
  return plan;
}

/** Returns the answer with which a signature is given in the case as it is now, or why it must not be given unseen. */
export function findAnswer(
  s: Signature,
  now: CaseDetail,
  seen: CaseDetail,
  first: Pick<Task, "brief">,
): ActionOffer | string {
  const isInPost = ({ holder }: Task) => holder.unit === s.post.unit && holder.role === s.post.role;
  const task = now.tasks.find((t) => t.stage === s.stage && t.my && t.state === "open" && isInPost(t));
  const offer = task && answersOf(now.actions, task.id).find((o) => o.answer === s.answer && o.label === s.label);
  if (!task || !offer) {
    return "该环节当前不由您办理。";
  }
  if (offer.why_not) {
    return offer.why_not;
  }
  const hasChanged = JSON.stringify(now.filing.form) !== JSON.stringify(seen.filing.form);
  return hasChanged || !isOwn(task) || !isPlain(offer) || showsMore(task, first)
    ? "该环节有新内容需审阅，请打开待办后办理。"
    : offer;
}

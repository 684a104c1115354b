import type { ActionOffer } from "../../api/types";
import type { ActInput } from "../../components/useAct";

/** The answers to one task belong together: they are chosen in one drawer. */
export function answersOf(actions: ActionOffer[], task: string): ActionOffer[] {
  return actions.filter((a) => a.action === "answer" && a.task === task);
}

/** Whether an answer can be given now, and comes with the fields of its stage. */
export function takesForm({ allowed, needs }: ActionOffer): boolean {
  return allowed && Boolean(needs.form) && !needs.revises;
}

/** Whether the task is a decision of which only another answer than the main one changes the application: 附条件准入. */
export function formIsOptional(offers: ActionOffer[]): boolean {
  const setsTerms = offers.some((o) => o.answer === "agree_if" && takesForm(o));
  return offers.some(takesForm) && offers[0]?.answer === "agree" && (setsTerms || !offers[0].needs.form);
}

/**
 * The answer that is chosen when a task opens: the only one there is. Of several none is, even if only one is open today. An optional
 * task is the exception, since its holder has opened it for its first answer.
 */
export function proposedAnswer(offers: ActionOffer[], isOptional = false): ActionOffer | undefined {
  const [first] = offers;
  return first?.allowed && (offers.length === 1 || isOptional) ? first : undefined;
}

/** Actions that need nothing from the person and do not decide: they are done at once. */
export function isQuick(offer: ActionOffer): boolean {
  return offer.action === "amend" && !asksAnything(offer);
}

function asksAnything({ needs }: ActionOffer): boolean {
  return Boolean(
    needs.opinion ||
      needs.attachment ||
      needs.target ||
      needs.join ||
      needs.return_to?.length ||
      needs.ground?.length ||
      needs.removable?.length ||
      needs.days,
  );
}

/** What one begins with: where there is no choice it is made, and a display is as long as it must be. */
export function defaultInput({ needs }: Pick<ActionOffer, "needs">): { notice?: string; days?: number } {
  const [notice, other] = needs.notice ?? [];
  return { ...(notice && !other && { notice: notice.notice }), ...(needs.least && { days: needs.least }) };
}

/** Returns the choices that an offer asks for. The form also holds those made for another answer, which it hides. */
export function shownInput({ needs }: Pick<ActionOffer, "needs">, input: ActInput): ActInput {
  const returns = Boolean(needs.return_to?.length);
  return {
    target: needs.target || needs.to?.people ? input.target : undefined,
    name_clerk: needs.clerical ? input.name_clerk : undefined,
    also_to: needs.to?.people ? input.also_to : undefined,
    return_to: returns ? input.return_to : undefined,
    mode: returns ? input.mode : undefined,
    ground: needs.ground?.length ? input.ground : undefined,
    notice: needs.notice?.length ? input.notice : undefined,
    days: needs.days ? input.days : undefined,
    removed: needs.removable?.length ? input.removed : undefined,
    disputed: needs.disputed ? input.disputed : undefined,
    join: needs.join ? input.join : undefined,
  };
}

export interface ActionGroup {
  key: string;
  task?: string;
  answers: ActionOffer[];
  others: ActionOffer[];
}

/** The offers of a case by task, in the server's order; those about the case as a whole come last. */
export function groupActions(actions: ActionOffer[]): ActionGroup[] {
  const groups = new Map<string, ActionGroup>();
  for (const offer of actions) {
    const key = offer.task ?? "";
    const group = groups.get(key) ?? { key, task: offer.task, answers: [], others: [] };
    groups.set(key, group);
    (offer.action === "answer" ? group.answers : group.others).push(offer);
  }
  const all = [...groups.values()];
  return [...all.filter((g) => g.task), ...all.filter((g) => !g.task)];
}

/** The ways to involve somebody else in one's task, each with a line that tells it from the others. */
export const handingNotes: Record<string, string> = {
  transfer: "交给他人办理，您不再办理",
  delegate: "请他人提出意见，再交回您办理",
  add_before: "请他人先签署意见，然后由您办理",
  add_after: "您办理之后，再请他人签署意见",
};

/** What the opinion box is called for each action. */
export const opinionLabels: Record<string, string> = {
  answer: "意见",
  transfer: "转办说明",
  delegate: "委派要求",
  add_before: "加签说明",
  add_after: "加签说明",
  remove_signer: "减签理由",
  take_back: "撤回理由",
  withdraw: "撤销理由",
  terminate: "终止理由",
  copy: "抄送说明",
  pause: "暂停依据和说明",
  resume: "恢复说明",
  complain: "反映的情况",
  escalate: "上报理由",
  extend: "延期的依据和理由",
  send_back: "退回理由",
  suspend: "挂起理由",
  continue: "解除理由",
  republish: "补充公示理由",
  separate: "撤销并案理由",
};

/** Phrases that fit an answer in any procedure. */
const phrases: Record<string, string[]> = {
  agree: ["同意。", "情况属实，同意。"],
  object: ["依据不足，不同意。"],
  return: ["请补充情况后再报。"],
  report: ["本期按计划推进，无异常。"],
  accept: ["材料齐全，予以受理。"],
};

const admissionPhrases: Record<string, string[]> = {
  agree: ["依据充分，经费落实，同意。"],
  agree_if: ["同意，但经费须先行到位。", "同意，入户须由申请单位人员陪同。", "同意，到期后须按约定退出。"],
  object: ["现有人手无法承担。", "属部门自身职责，不宜交由社区办理。"],
  supplement: ["请补充依据的条款和文号。", "请补充经费来源说明。", "请明确每个社区的工作量。"],
  refuse: ["不属于区级事项，不予受理。", "与清单已有事项重复，不予受理。"],
  return: ["意见不一致，请重新会商。"],
};

/** Phrases an official writes every day; choosing one adds it to the text. */
export function phrasesFor(answer = "", kind?: string): string[] {
  return [...(phrases[answer] ?? []), ...((kind === "admission" && admissionPhrases[answer]) || [])];
}

/** Returns an opinion without the phrases that the form has added to it. Each was put at the start of a new line. */
export function withoutPhrases(opinion: string, added: string[]): string {
  let text = `\n${opinion}`;
  for (const phrase of added) {
    const at = text.lastIndexOf(`\n${phrase}`);
    if (at >= 0) {
      text = text.slice(0, at) + text.slice(at + phrase.length + 1).replace(/^(?=.)/, "\n");
    }
  }
  return text.slice(1);
}

/** Reports whether the answers that can be given need an opinion; undefined if some do and some do not. */
export function needsOpinion(offers: Pick<ActionOffer, "allowed" | "needs">[]): boolean | undefined {
  const needs = new Set(offers.filter((o) => o.allowed).map((o) => Boolean(o.needs.opinion)));
  return needs.size > 1 ? undefined : needs.has(true);
}

/** Reports whether none of the answers that can be given needs an attachment. */
export function isAttachmentOptional(offers: Pick<ActionOffer, "allowed" | "needs">[]): boolean {
  return !offers.some((o) => o.allowed && o.needs.attachment);
}

/** The text of the button while no answer can be given, with the first clause of the reason. Undefined if one can. */
export function describeObstacle(offers: ActionOffer[]): string | undefined {
  if (offers.some((o) => o.allowed)) {
    return undefined;
  }
  const [reason] = (offers[0]?.why_not ?? "").split(/[，。；：]/);
  return reason ? `暂无法办理：${reason}` : "暂无法办理";
}

/** The ids of the tasks that the user reads by opening a page: all of theirs in the case, or only the one shown. */
export function unreadTasks(offers: ActionOffer[], shown?: string): string[] {
  const unread = offers.flatMap((a) => (a.action === "read" && a.allowed && a.task ? a.task : []));
  return shown ? unread.filter((id) => id === shown) : unread;
}

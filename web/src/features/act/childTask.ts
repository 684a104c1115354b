import type { ActionOffer, CaseDetail, Finding, Me, Procedure, Task } from "../../api/types";
import { consentOf, findAnswer, isOwn, type Signature } from "./adjacent";

// When a task opens a child case whose first approval goes to the same user, both can be done with one click. This file
// plans that extra approval (a signature, see adjacent.ts) and finds the new case.

/** The form of a child case as its filer sees it. */
export interface ChildForm {
  procedure?: Procedure;
  findings: Finding[];
}

/**
 * Lists the consent that the user can give in the child case which his task files. Only a director who is also the Party
 * secretary has one, in a vote: other filers are recused from approving their own case.
 */
export function planChildSignatures(task: Task, child: Procedure | undefined, me: Me): Signature[] {
  const stage = child?.board === "polls" ? child.stages[0] : undefined;
  const option = consentOf(stage);
  const post = me.posts.find((p) => p.role === "party.secretary" && p.unit === task.holder.unit);
  const filesAsDirector = isOwn(task) && task.holder.role === "community.director";
  if (!filesAsDirector || !option || !post || stage?.seat.role !== post.role) {
    return [];
  }
  return [{ stage: stage.name, title: stage.title, answer: option.answer, label: "同意", post }];
}

/** Returns what findAnswer does for a child case, of which the user has seen the form and the findings shown. */
export function findChildAnswer(s: Signature, child: CaseDetail | undefined, shown: Finding[]): ActionOffer | string {
  if (!child) {
    return "暂未找到该待办，请稍后到工作台查看。";
  }
  // The form decides which stage follows the consent, and its label names that stage.
  const label = child.actions.find((o) => o.answer === s.answer)?.label ?? s.label;
  return findAnswer({ ...s, label }, child, child, { brief: { findings: shown } });
}

const attempts = 20;
const pause = () => new Promise<void>((resolve) => setTimeout(resolve, 300));

/**
 * Returns the case that the user's answer has just opened below a parent, as it was before that answer. The child gets
 * its first task a moment after the answer. If that takes longer, the result is undefined.
 */
export async function awaitChild(parent: CaseDetail, read: (number: string) => Promise<CaseDetail>, wait = pause) {
  const childrenOf = (detail: CaseDetail) => detail.family?.children?.map((c) => c.number) ?? [];
  const known = childrenOf(parent);
  let number: string | undefined;
  for (let i = 0; i < attempts; i++) {
    number ??= childrenOf(await read(parent.case.number)).find((n) => !known.includes(n));
    const child = number ? await read(number) : undefined;
    if (child?.tasks.length) {
      return child;
    }
    await wait();
  }
  return undefined;
}

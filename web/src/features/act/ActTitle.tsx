import type { ActionOffer, CaseDetail } from "../../api/types";
import { ActingTag } from "../../components/Tags";

/** What one is about to do, and in whose name. */
export function ActTitle({ of: offer, detail }: { of: ActionOffer; detail: CaseDetail }) {
  const acting = detail.tasks.find((t) => t.id === offer.task)?.for;
  return (
    <span className="row">
      {titleOf(offer, detail)}
      {acting && <ActingTag who={acting} />}
    </span>
  );
}

function titleOf(offer: ActionOffer, detail: CaseDetail): string {
  if (offer.action !== "answer") {
    return offer.label;
  }
  const task = detail.tasks.find((t) => t.id === offer.task);
  const what = task?.added ? "加签意见" : "办理";
  return task ? `${what}：${task.title}${task.subject ? ` · ${task.subject}` : ""}` : what;
}

import type { Task } from "../../api/types";
import { holderTitle } from "../../lib/names";

/** What has become of a task that the user cannot answer, in a sentence; undefined while it is theirs. */
export function outcomeOf(task: Task | undefined, user: string, abridged?: boolean): string | undefined {
  if (!task) {
    return abridged ? "该待办未在列表中显示，可能已结束。" : "本办件中未找到该待办。";
  }
  if (task.state === "done") {
    return `${task.actor_user === user ? "您" : task.actor_name}已办理：${task.label}。`;
  }
  if (task.state === "closed") {
    return `本待办已结束，无需办理${task.why_closed ? `：${task.why_closed}` : ""}。`;
  }
  return task.my ? undefined : `本待办当前由${holderTitle(task.holder)}办理。`;
}

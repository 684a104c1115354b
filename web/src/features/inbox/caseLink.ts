import type { Message } from "../../api/types";

/** The address of a message's case. It opens the task too, unless the message reports somebody else's. */
export function caseLinkOf(message: Pick<Message, "case" | "task" | "kind">): string | undefined {
  if (!message.case) {
    return undefined;
  }
  const page = `/cases/${encodeURIComponent(message.case)}`;
  return message.task && message.kind !== "escalated" ? `${page}?act=${encodeURIComponent(message.task)}` : page;
}

import type { Delivery } from "../../api/types";

/** The labels of Temporal's workflow states. */
export const runStates: Record<string, string> = {
  Running: "运行中",
  Paused: "已暂停",
  Completed: "已结束",
  Failed: "失败",
  Canceled: "已取消",
  Terminated: "已终止",
  ContinuedAsNew: "已接续运行",
  TimedOut: "超时",
};

/** The labels of the states of an unfinished Temporal activity. */
export const unfinishedStates: Record<string, string> = {
  scheduled: "排队或等待重试",
  started: "执行中",
  paused: "已暂停",
  pauserequested: "正在暂停",
  cancelrequested: "正在取消",
};

const deliveryStates: Record<Delivery["state"], [string, string]> = {
  queued: ["待发送", "grey"],
  sending: ["发送中", "grey"],
  sent: ["已送达", "accent"],
  read: ["已读", "accent"],
  failed: ["未送达", "yellow"],
  dropped: ["不再发送", "grey"],
};

/** The label and colour of a delivery. Only one that an outside channel has taken is called delivered. */
export function describeDelivery({ channel, state, attempts }: Delivery): [string, string] {
  if (state === "sent" && channel === "inapp") {
    return ["未读", "grey"];
  }
  // A carrier may still drop a text message that the provider has accepted.
  if (state === "sent" && channel === "sms") {
    return ["已提交", "grey"];
  }
  return state === "queued" && attempts > 0 ? ["重试中", "yellow"] : deliveryStates[state];
}

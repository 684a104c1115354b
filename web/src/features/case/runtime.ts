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

export const deliveryStates: Record<Delivery["state"], [string, string]> = {
  queued: ["待发送", "grey"],
  sending: ["发送中", "grey"],
  sent: ["已送达", "accent"],
  read: ["已读", "accent"],
  failed: ["未送达", "yellow"],
  dropped: ["不再发送", "grey"],
};

import type { Contract, ContractStage } from "../../../api/types";
import { formatYuan } from "../../../lib/money";

// Labels and helpers for a contract's entries, which are numbered records such as its registration or a payment.

type ItemState = ContractStage["items"][number];

/** The number of the entry that registers a contract. */
export const registration = 1;

/** Whether an entry is reviewed like the contract itself: for example a supplement or an early acceptance. */
export const isAgreement = (c: Contract, seq: number) =>
  seq === registration || c.lines.some((l) => l.seq === seq && l.agreement);

/** Whether the review of an entry decides only on a later day of payment, and so holds up no payment. */
export const onlyPostpones = (line?: Pick<Contract["lines"][number], "postpones" | "demands">): boolean =>
  Boolean(line?.postpones) && !line?.demands;

/** The text of an entry, which may end with a typed reason, followed by why it is reviewed. */
export const withDemands = (line: Pick<Contract["lines"][number], "text" | "demands">): string =>
  line.text.replace(/。?$/, "。") + (line.demands ?? "");

/** The title of the review of an entry. */
export function reviewTitle(c: Contract, seq: number): string {
  const line = c.lines.find((l) => l.seq === seq);
  if (onlyPostpones(line)) {
    return "复核付款期限";
  }
  if (line?.write_off || line?.bank_return) {
    return `复核${line.what}`;
  }
  if (line?.already_paid) {
    return "复核合同（已付款补登）";
  }
  return isAgreement(c, seq) ? "复核合同" : "复核预算";
}

/** The papers against which the reviewer checks an entry. */
export function reviewPapers(c: Contract, seq: number): string {
  if (c.lines.some((l) => l.seq === seq && l.bank_return)) {
    return "银行的退票回单";
  }
  if (c.lines.some((l) => l.seq === seq && (l.postpones || l.already_paid))) {
    return "合同、验收材料和付款凭证";
  }
  return isAgreement(c, seq) ? "合同及纸质审批材料" : "批复文件";
}

/** An item's full price, with its share of the advance. */
export const priceOf = (item: Pick<ItemState, "fen" | "set_off">): number => item.fen + (item.set_off ?? 0);

/** Whether an item still awaits a verdict. */
export const isOpen = (item: Pick<ItemState, "verdict">): boolean => !item.verdict || item.verdict === "rework";

export const verdicts = [
  { value: "passed", label: "合格" },
  { value: "rework", label: "整改后再验收" },
  { value: "reduced", label: "减价接收" },
] as const;

export type Verdict = (typeof verdicts)[number]["value"];

export const grounds = [
  { value: "refusal", label: "承接单位表明不再履行" },
  { value: "agreement", label: "双方协商一致" },
  { value: "clause", label: "合同约定的解除事由发生" },
  { value: "delay", label: "迟延履行，经催告仍未履行" },
  { value: "breach", label: "违约致使不能实现合同目的" },
  { value: "force_majeure", label: "因不可抗力不能实现合同目的" },
  { value: "public_interest", label: "继续履行将损害国家利益和社会公共利益" },
  { value: "upheld", label: "质疑或投诉成立，停止履行" },
  { value: "annulled", label: "质疑或投诉成立，合同被撤销" },
] as const;

export type Ground = (typeof grounds)[number]["value"];

/** The label of the money to be returned, which depends on how it came to be paid. */
export function surplusOf(c: Contract): string {
  if (c.terms.channel === "grant") {
    return "结余";
  }
  return c.lines.some((l) => l.already_paid) ? "多付款" : "预付款";
}

/** Describes an item's verdict in the latest acceptance. */
export function formatVerdict(item: ItemState): string {
  switch (item.verdict) {
    case "passed":
      return "合格";
    case "rework":
      return "整改中";
    case "reduced":
      return `减价接收，认定 ${formatYuan(item.worth ?? 0)} 元`;
    case "dropped":
      return "协议取消";
    case "stopped":
      return "不再履行";
    default:
      return "尚未验收";
  }
}

/** Says what is paid and owed for a milestone, and how much of its accepted value the advance has covered. */
export function formatPayments(
  s: Pick<ContractStage, "accepted" | "paid" | "advance" | "refused"> & { items: Pick<ItemState, "worth">[] },
  isGrant: boolean,
): string {
  const setOff = isGrant || s.advance ? 0 : s.items.reduce((sum, item) => sum + (item.worth ?? 0), 0) - s.accepted;
  const owed = s.accepted - s.paid;
  return [
    (s.paid > 0 || setOff <= 0) && `已付 ${formatYuan(s.paid)} 元`,
    setOff > 0 && `预付款抵扣 ${formatYuan(setOff)} 元`,
    owed > 0 && (s.refused ? `${formatYuan(owed)} 元复核未通过，不得支付` : `待付 ${formatYuan(owed)} 元`),
  ]
    .filter(Boolean)
    .join("，");
}

/** Names the provider, with all the members of a consortium. */
export function providerName({ name, members }: Contract["terms"]["provider"]): string {
  return members?.length ? `联合体（${members.map((m) => m.name).join("、")}）` : name;
}

import type { Board, Voter } from "../../api/types";

/** The words for a voter who has handed in a ballot that does not count. */
export const uncountedLabels: Record<NonNullable<Voter["uncounted"]>, string> = {
  waiting: "已交票，待复录",
  aside: "已交票，未计入",
};

/** Names the voters without a ballot that counts, who include those whose ballot waits or is set aside. */
export function silentWord({ waiting, set_aside }: Board["sheets"]): string {
  return waiting + set_aside > 0 ? "未表决或交票未计入" : "未表决";
}

/** Tells those who enter ballots what to do with a spoiled one. */
export function spoiledHint(spoiledAbstains: boolean | undefined): string {
  return spoiledAbstains
    ? "已签名但多选、不选或无法辨认的，按「弃权」录入；未签名的不录入，由组织单位登记为不计入。"
    : "多选、不选、无法辨认或未签名的不录入，由组织单位登记为不计入。";
}

import type { Poll, VoteSheet } from "../../api/types";
import { endMoment } from "../../lib/dates";

interface Person {
  id: string;
  name: string;
}

type Sheet = Pick<VoteSheet, "first" | "witness" | "witness_user">;

/**
 * Whether the user may make the second of a paper ballot's two independent entries. It must not be by the person who
 * made the first. For a ballot collected at the door, one of the two must be by its witness.
 */
export function mayEnterSecond({ first, witness, witness_user }: Sheet, me: Person): boolean {
  const isWitness = (id?: string, name?: string) =>
    witness_user ? id === witness_user : name === witness || Boolean(name?.startsWith(`${witness}（`));
  return first?.by !== me.id && (!witness || isWitness(me.id, me.name) || isWitness(first?.by, first?.name));
}

/** Says what can still be entered between the close and the count. */
export function entryPeriod({ closes, entry_until }: Pick<Poll, "closes" | "entry_until">, now: Date): string {
  if (!entry_until || entry_until === closes) {
    return "";
  }
  return now.getTime() < Date.parse(entry_until)
    ? `截止前收到的纸质票，录入期限为 ${endMoment(entry_until)}。开票后无法录入，请先清点票箱。`
    : `录入期限（${endMoment(entry_until)}）已过，无法录入新的表决票；已初录的，开票前仍可复录。`;
}

/** Says what the witness of the count can do about the ballots that were set aside. */
export function asideHint({ state, entering }: Pick<Poll, "state" | "entering">): string {
  return state === "open" || entering
    ? "请监票人核对原因。登记有误的，可在录入期限内重新录入，原登记记录仍予保留。"
    : "请监票人核对原因。当前已无法重新录入；登记有误的，请在异议期内登记为对结果的异议。";
}

/** Says why the share of agreement is not shown. */
export function whySealed({ state }: Pick<Poll, "state">): string {
  if (state === "void") {
    return "表决在截止前已作废，各选项的票数不再公开。";
  }
  return state === "closed" ? "表决已截止，同意比例将在开票后公布。" : "同意比例在截止前不公开，截止后统一公布。";
}

import type { Ref } from "react";
import type { VoteSheet } from "../../api/types";
import { choiceLabels, groupedCode } from "../../lib/votes";
import { enterSheet } from "./api";
import { EntryForm, type EntryFormHandle, type EntryPoll } from "./EntryForm";
import type { Entry } from "./paperEntry";
import type { EntryFeedback } from "./useEntryQueue";

/** The form for paper ballots, which two people enter independently. */
export function PaperForm({ poll, ref }: { poll: EntryPoll; ref?: Ref<EntryFormHandle> }) {
  return (
    <EntryForm
      ref={ref}
      poll={poll}
      name="paper"
      title="录入纸质票"
      hint="票号、回车、选择、回车。每张票由两个人各录一遍，一致才计票。"
      action="录入"
      send={(entry, header) => enterSheet(poll.number, entry, header)}
      done={(entry, { sheet, receipt }) => describeEntry(entry, sheet, receipt?.tracker)}
    />
  );
}

/** Says what became of an entry. tracker is that of the receipt, if the ballot now counts. */
export function describeEntry({ voter, choice }: Entry, sheet: VoteSheet, tracker?: string): EntryFeedback {
  if (tracker) {
    return {
      text: `${voter} 号两遍一致：${choiceLabels[choice]}，已计票，回执 ${groupedCode(tracker)}`,
      good: true,
    };
  }
  if (sheet.state === "different") {
    return { text: `${voter} 号两遍不一致，没有计票：请两人对照原票的选择和受托人，各自重新录入`, good: false };
  }
  return { text: `${voter} 号已录第一遍（${choiceLabels[choice]}），等另一人录第二遍`, good: true };
}

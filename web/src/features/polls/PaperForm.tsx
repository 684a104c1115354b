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
      hint="请依次输入票号和表决意见，每项按回车键确认。每张票须由两人分别录入，一致后方可计票。"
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
      text: `${voter} 号两次录入一致：${choiceLabels[choice]}，已计票，回执 ${groupedCode(tracker)}`,
      good: true,
    };
  }
  if (sheet.state === "different") {
    return { text: `${voter} 号两次录入不一致，未计票：请两人对照原票的表决意见和受托人，各自重新录入`, good: false };
  }
  return { text: `${voter} 号已初录（${choiceLabels[choice]}），待另一人复录`, good: true };
}

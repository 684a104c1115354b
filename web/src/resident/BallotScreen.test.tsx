import type { ComponentProps } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test, vi } from "vitest";
import type { OpenedVote } from "../api/types";
import { onSingleTap } from "../lib/taps";
import { BallotScreen } from "./BallotScreen";
import { Confirmation } from "./Confirmation";

const poll = {
  number: "BJ-1",
  state: "open",
  question: "是否同意改造？",
  caution: "本次为记名表决。",
  personal: { version: 1, text: "" },
  plain: [],
  passes: [],
  fails: [],
} as unknown as OpenedVote["poll"];

const nothing = () => {};

test("each choice is a button, and no further button follows them", () => {
  const vote = { poll, voter: { weight: { area: 0 } }, ballots: [], may_vote: true } as unknown as OpenedVote;
  const page = renderToStaticMarkup(
    <BallotScreen vote={vote} code="1" onReceipt={nothing} onLeave={nothing} onOpen={nothing} onDone={nothing} />,
  );
  const buttons = [...page.matchAll(/<button[^>]*>([^<]*)/g)].map((found) => found[1]);
  expect(buttons).toEqual(["不是本人", "同意", "不同意", "弃权"]);
  expect(page).not.toContain("<input");
});

function renderConfirmation(more: Partial<ComponentProps<typeof Confirmation>> = {}): string {
  const props = { poll, isChange: false, busy: false, trouble: null, onSend: nothing, onBack: nothing };
  return renderToStaticMarkup(<Confirmation choice="yes" {...props} {...more} />);
}

test("the confirmation tells who can read the choice and that nothing is cast, before its button", () => {
  expect(renderConfirmation()).toMatch(/提交后不能更改。本次为记名表决。.*您的票尚未提交.*确认同意，提交.*返回重选/);
  expect(renderConfirmation({ isChange: true })).toContain("本次更改尚未提交");
});

test("a ballot that may have arrived is not called uncast, and only the same choice is sent again", () => {
  expect(renderConfirmation({ sent: "yes" })).not.toContain("尚未提交");
  expect(renderConfirmation({ sent: "yes" })).toContain("重新提交");
  expect(renderConfirmation({ sent: "no" })).toContain("确认同意，提交");
});

test.each([
  ["a key", 0, 1],
  ["a tap", 1, 1],
  ["the second half of a double tap", 2, 0],
])("%s (click %i) acts %i times", (_, detail, times) => {
  const act = vi.fn();
  onSingleTap(act)({ detail });
  expect(act).toHaveBeenCalledTimes(times);
});

import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import type { OpenedVote } from "../api/types";
import { Office, Standing } from "./VoteFacts";

function renderVoted(more: object): string {
  const poll = { number: "BJ-1", state: "open", revisable: true, needs_receipt: true };
  const vote = { poll, ballots: [], voted: true, may_vote: false, ...more } as unknown as OpenedVote;
  return renderToStaticMarkup(<Standing vote={vote} onReceipt={() => {}} />);
}

test("the outcome, an upheld objection and its ruling are shown, with a link to the count", () => {
  const outcome = { text: "表决结果为通过，已确定。" };
  const poll = { number: "BJ-1", state: "final", outcome, contested: "街道已决定", closes: "2026-04-06T16:00:00Z" };
  expect(renderVoted({ poll })).toMatch(/表决结果为通过，已确定。.*街道已决定.*href="\/gs\/BJ-1"/);
});

test("a code without its receipt shows that the household has voted, and whom to tell", () => {
  const page = renderVoted({ locked: true });
  expect(page).toContain("本户已表决");
  expect(page).toContain("请告知监票人");
  expect(page).not.toContain("当前无法在网上表决");
});

test("a web ballot that paper has replaced is not shown as the one that counts", () => {
  const page = renderVoted({ replaced: true, ballots: [{ channel: "web", choice: "no" }] });
  expect(page).toContain("网上票已由签名的纸质票替代");
  expect(page).not.toContain("不同意");
});

test("a ballot that was handed in is never called not received", () => {
  const poll = { number: "BJ-1", state: "final", outcome: { text: "" }, closes: "2026-04-06T16:00:00Z" };
  expect(renderVoted({ poll, voted: false })).toContain("没有您的表决票记录");

  const page = renderVoted({ poll, voted: false, uncounted: "aside" });
  expect(page).toContain("已收到您的纸质表决票，但该票未计入");
  expect(page).not.toContain("没有您的表决票记录");
  expect(renderVoted({ voted: false, may_vote: true, uncounted: "aside" })).toContain("仍可在下方表决");
  expect(renderVoted({ voted: false, may_vote: true, uncounted: "waiting" })).toContain("经两人录入后计入");
});

test("the office is shown, and only a plain number can be dialled", () => {
  const page = renderToStaticMarkup(<Office poll={{ office_address: "社区服务站", office_phone: "010-5550100" }} />);
  expect(page).toContain("社区服务站");
  expect(page).toContain('href="tel:010-5550100"');
  expect(renderToStaticMarkup(<Office poll={{ office_phone: "5550100 转 8" }} />)).not.toContain("href");
  expect(renderToStaticMarkup(<Office poll={{}} />)).toBe("");
});

import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import type { Quorum } from "../../api/types";
import { share } from "./days";
import { QuorumLine } from "./Outcome";

const short: Quorum = {
  voters: 2400,
  took: 1200,
  basis: "收回的选票",
  share: "50.00%",
  rule: "超过 1/2",
  need: 1201,
  missing: 1,
};

it.each([
  [short, 3, "参加投票 1,200 / 2,400 人，50.00%；须超过 1/2，至少 1,201 人，差 1 人"],
  [short, 2, "已核对 2 / 3 个投票站：参加投票 1,200 / 2,400 人，50.00%；须超过 1/2，至少 1,201 人，尚差 1 人"],
  [short, 0, "名单 2,400 人；参加投票人数须超过 1/2，至少 1,201 人"],
  [
    { ...short, took: 1201, share: "50.04%", missing: 0 },
    3,
    "参加投票 1,201 / 2,400 人，50.04%；须超过 1/2，至少 1,201 人，已达到",
  ],
  [{ ...short, rule: undefined, need: 0, missing: 0 }, 3, "参加投票 1,200 / 2,400 人，50.00%；本次投票无参加人数要求"],
])("states the turnout against the threshold, case %#", (quorum, counted, want) => {
  expect(renderToStaticMarkup(<QuorumLine of={quorum} counted={counted} stations={3} />).replace(/<[^>]+>/g, "")).toBe(
    want,
  );
});

it("never rounds a share up", () =>
  expect([share(1199, 2400), share(2, 3), share(0, 0)]).toEqual(["49.95%", "66.66%", ""]));

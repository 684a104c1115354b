import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { SpoiledRuleWarning } from "./SpoiledRuleWarning";

const rule = "已签名的表决票无法辨认的，按弃权计。";
const shown = (page?: string) => renderToStaticMarkup(<SpoiledRuleWarning page={page} rule={rule} />);

it("warns of a ballot that states another rule than its vote", () => {
  expect(shown("<p>无法辨认的，为无效票。</p>")).toContain(rule);
});

it("says nothing of a ballot that states the rule, in whatever type, or that has not been loaded", () => {
  expect(shown("<p>已签名的表决票无法辨认的，<b>按弃权计</b>。</p>")).toBe("");
  expect(shown()).toBe("");
});

import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import type { Schemas } from "../../api/types";
import { clerkRights, organiserDecides } from "../../lib/clerks";
import { shownInput } from "./actions";
import { Receivers } from "./ClericalTransfer";
import { missingIn } from "./missing";

const place = { unit: "0101", unit_name: "槐荫社区" };
const receivers: Schemas["Receivers"] = {
  clerical: true,
  others: "其他单位的人员无法办理。",
  items: [
    { ...place, user: "li", name: "示例-李", post: "专职社工", fitness: "nameable" },
    { ...place, user: "wang", name: "示例-王", post: "党组织书记", fitness: "able" },
    { ...place, user: "han", name: "示例-韩", post: "监票人", fitness: "unable", why: "监票人不得经办。" },
  ],
};

const shown = (user: string, name_clerk?: boolean, stage = "roll") =>
  renderToStaticMarkup(
    <Receivers
      of={receivers}
      stage={stage}
      value={{ target: { unit: "0101", user }, name_clerk }}
      onChange={() => undefined}
    />,
  ).replace(/<[^>]+>/g, "");

it("offers to name only a receiver who needs it, and says why another cannot receive the task", () => {
  expect(shown("li", true)).toContain("同时指定示例-李为本办件的经办人");
  expect(shown("li", true)).toContain(clerkRights);
  expect(shown("wang")).not.toContain("同时指定");
  expect(shown("wang")).toContain("监票人不得经办。");
});

it("says that the receiver of a decision takes it, and that the organiser must answer the objections first", () => {
  expect(shown("li", true, "settle")).toContain("请先答复全部异议再转办");
  expect(shown("li", true, "settle")).not.toContain(organiserDecides);
  expect(shown("li", true, "roll")).not.toContain("请先答复全部异议再转办");
});

it("does not hand a task to somebody who is left without the right to do it", () => {
  const offer = { needs: { target: true, clerical: true, attachment: false, opinion: false } };
  const target = { unit: "0101", user: "li" };
  expect(missingIn(offer, { target, name_clerk: false }, 0)).toHaveLength(1);
  expect(missingIn(offer, { target, name_clerk: true }, 0)).toEqual([]);
  expect(shownInput(offer, { target, name_clerk: true }).name_clerk).toBe(true);
});

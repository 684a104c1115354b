import { expect, test } from "vitest";
import { readText, withDocument, withSetting } from "./ruleDraft";

const own = { pack: "grant", key: "display", value: 7, document: "办法", number: "3号" };
const imported = { pack: "purchase", key: "display", value: 5, document: "", number: "" };

test("a setting replaces only that of the same pack and key", () => {
  const choices = { settings: [own, imported] };
  expect(withSetting(choices, "grant", "display", { ...own, value: 9 }).settings.map((s) => s.value)).toEqual([5, 9]);
  expect(withSetting(choices, "grant", "display").settings).toEqual([imported]);
});

test("a document is given only to settings without one", () => {
  expect(withDocument({ settings: [own, imported] }, "通知", "8号").settings.map((s) => s.number)).toEqual([
    "3号",
    "8号",
  ]);
});

test("a file saved on Windows is read without carriage returns", async () => {
  expect(await readText(new File(["\uFEFF{\r\n}"], "a.json"))).toBe("{\n}");
});

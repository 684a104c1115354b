// The virtual clock of a demonstration or a training district.
import { it } from "node:test";
import { enter, serving, told } from "./browser.mjs";

const at = serving();

for (const [size, day, shown] of [
  ["wide", "2026-10-12", "10月12日"],
  ["phone", "2026-12-01", "12月1日"],
]) {
  it(`jumps to a chosen day on a ${size} screen`, () =>
    at.visit(size, async (page) => {
      await enter(page, "sq0101.tao");
      await page.getByTitle("选一天快进").click();
      await page.getByRole("textbox", { name: "快进到哪一天" }).fill(day);
      await page.getByRole("button", { name: "快进到这一天" }).click();
      await told(page, "时间已快进到");
      await page.locator(".demo-time", { hasText: shown }).waitFor();
    }));
}

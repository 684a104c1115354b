// What one needs to decide stands where one decides: why nothing happens, what was asked, for whom one answers; and an application
// that is returned is corrected itself, with what was changed before the reviewer.
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { seen } from "./access.mjs";
import { enter, serving } from "./browser.mjs";
import { pressMore, recorded } from "./case.mjs";
import { Play } from "./play.mjs";

let play;
const at = serving(async (url) => {
  play = new Play(url);
});
const caseOf = (number) => `/cases/${number}`;
const decision = (page) => page.locator(".actions").getByRole("button", { name: /^办理：/ });
const inView = (locator) =>
  locator.evaluate((e) => {
    const box = e.getBoundingClientRect();
    const top = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
    return box.top >= 0 && box.bottom <= window.innerHeight && e.contains(top);
  });

async function send(page) {
  await page.locator(".act-buttons .ant-btn-primary").click();
  await page.locator(".act").waitFor({ state: "detached" });
}

for (const size of ["wide", "phone"]) {
  describe(size, () => {
    it("returns an application, which is corrected itself, and shows what was changed", () =>
      at.visit(size, async (page) => {
        const number = await play.file();
        await enter(page, "office.qian", caseOf(number));
        await decision(page).click();
        await page.locator(".answer", { hasText: "退回申请单位补正" }).click();

        // The button says why nothing happens, and the cursor stands in the field.
        await page.locator(".act-buttons .ant-btn-primary").click();
        const alert = page.locator(".act-foot .ant-alert", { hasText: "请填写意见" });
        await alert.waitFor();
        assert.ok(await inView(alert), "the message is out of sight");
        assert.equal(await page.evaluate(() => document.activeElement?.id), "opinion");
        assert.ok(await inView(page.locator("#opinion")), "the field is out of sight");
        await seen(page, "missing");

        await page.locator("#disputed").click();
        await page.keyboard.type("依据");
        await page.keyboard.press("Enter");
        await page.keyboard.press("Escape");
        await page.locator("#opinion").fill("请写明文号。");
        await send(page);

        // A wrong return can be undone until the applicant has acted.
        await pressMore(page, "撤回");
        await send(page);
        await decision(page).click();
        await page.locator(".answer", { hasText: "退回申请单位补正" }).click();
        await page.locator("#disputed").click();
        await page.keyboard.type("依据");
        await page.keyboard.press("Enter");
        await page.keyboard.press("Escape");
        await page.locator("#opinion").fill("请写明文号。");
        await send(page);

        await enter(page, "tjj.sun", caseOf(number));
        await decision(page).click();
        assert.match((await page.locator(".act > *").first().textContent()) ?? "", /请写明文号/);
        const legal = page.locator("#f_legal");
        await legal.waitFor();
        await page.locator(".field-errors", { hasText: "审查意见要求更正此项" }).waitFor();
        assert.equal(await page.locator("#f_title").count(), 0, "what is not disputed is folded");
        await seen(page, "correct");
        await legal.fill("统计年报制度（统字〔2026〕9号）");
        await page.locator("#opinion").fill("已写明文号。");
        await page.locator(".answer", { hasText: "提交补正材料" }).click();
        await send(page);
        await recorded(page, "申请表已更正（第 2 版）");

        await enter(page, "office.qian", caseOf(number));
        await decision(page).click();
        const changes = page.locator(".act .form-changes");
        await changes.getByText("统字〔2026〕9号").waitFor();
        await changes.getByText("补正材料：已写明文号。").waitFor();
        assert.equal(await changes.locator("del").count(), 1, "only what was corrected is a change");
        await seen(page, "corrected");
        await page.goto(`${caseOf(number)}/print`);
        await page.locator(".doc", { hasText: "统字〔2026〕9号" }).waitFor();
      }));
  });
}

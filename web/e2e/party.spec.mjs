// 社区党组织换届选举 in the browser: the result of the members' meeting, whose sheet names the candidates already,
// and its second entry by the street.
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { enter, serving, shot } from "./browser.mjs";
import { Play } from "./play.mjs";

let play;
const at = serving(async (url) => {
  play = new Play(url);
});

const people = { wide: "sq0101.jing", phone: "sq0102.duan" };
const office = "jd01.dang";
const candidates = ["示例-丁一", "示例-王槐", "示例-田荫", "示例-江岸"];

for (const size of ["wide", "phone"]) {
  describe(size, () => {
    it("has the votes of a members' meeting registered", () =>
      at.visit(size, async (page) => {
        const secretary = people[size];
        let form = { term: 5, day: "2027-01-20", seats: 3 };
        const { number } = await play.ask(secretary, "POST", "/cases", { kind: "party", form });
        form = { ...form, departments: ["XW-JW"] };
        await play.answer(office, number, "reply", "agree", { form });
        await play.answer(secretary, number, "recommend", "submit", { form: { ...form, people: candidates } });
        await play.answer("jw.cao", number, "vetting", "agree");
        await play.answer(office, number, "approve", "agree");
        await play.comes(secretary, number, "meeting");

        await enter(page, secretary, `/cases/${number}`);
        await page
          .locator(".actions")
          .getByRole("button", { name: /^办理：/ })
          .click();
        await page.locator("#f_votes_3_for").waitFor(); // the names and the day are proposed
        for (const [field, n] of Object.entries({ due: 40, present: 36 })) {
          await page.locator(`#f_${field}`).fill(String(n));
        }
        await page.waitForFunction(() => document.querySelector("#f_returned")?.value === "36"); // it is proposed

        // The votes are typed key by key, with Tab between the cells.
        await page.locator("#f_votes_0_for").click();
        for (const [row, count] of ["34", "30", "25"].entries()) {
          await page.keyboard.type(count, { delay: 50 });
          assert.equal(await page.locator(`#f_votes_${row}_for`).inputValue(), count);
          await page.keyboard.press("Tab");
        }
        await page.getByText("请填写示例-江岸的赞成票").first().waitFor();
        await page.locator("#f_votes_3_for").fill("15");
        await page.getByText("示例-丁一、示例-王槐、示例-田荫当选").first().waitFor();
        await page.locator(".act").getByText("登记选举结果").first().click();
        await page
          .locator(".act input[type=file]")
          .setInputFiles({ name: "计票单.txt", mimeType: "text/plain", buffer: Buffer.from("计票") });
        await page.getByText("计票单.txt").first().waitFor();
        await shot(page, `party-meeting-${size}`);
        await page.locator(".act-buttons .ant-btn-primary").click();
        await page.locator(".act").waitFor({ state: "detached" });

        await enter(page, office, `/cases/${number}`);
        await page
          .locator(".actions")
          .getByRole("button", { name: /^办理：/ })
          .click();
        const second = { 应到会人数: 40, 实到会人数: 36, 发出选票: 36, 收回选票: 36 };
        const votes = [34, 30, 15, 25].map((n, i) => [candidates[i], n]);
        for (const [row, n] of [...Object.entries(second), ...votes]) {
          const cell = page.getByLabel(`${row}：报告单所载数据`);
          await cell.pressSequentially(String(n), { delay: 50 });
          assert.equal(await cell.inputValue(), String(n));
        }
        await page.getByText("示例-田荫的赞成票与社区登记的不一致").first().waitFor();
        await shot(page, `party-recheck-${size}`);
        await page.getByLabel("示例-田荫：报告单所载数据").fill("25");
        await page.getByLabel("示例-江岸：报告单所载数据").fill("15");
        await page.getByText("与社区登记的不一致").first().waitFor({ state: "detached" });
        await page.locator(".act").getByText("两次录入一致，确认计票").first().click();
        await page.locator(".act-buttons .ant-btn-primary").click();
        await page.getByText("召开新委员会第一次会议").first().waitFor();
      }));
  });
}

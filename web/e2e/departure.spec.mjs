// A member of a residents' committee resigns, as the clerks see it: the letter is filed, the meeting accepts it, the street publishes it.
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { enter, serving, shot } from "./browser.mjs";
import { Play } from "./play.mjs";

let play;
const at = serving(async (url) => {
  play = new Play(url);
});

const street = "jd01.jin";
const chairs = { wide: ["sq0101.tao", "槐荫社区"], phone: ["sq0102.jiang", "石榴巷社区"] };

/** Opens the task that is in somebody's court. */
async function opens(page, who, number) {
  await enter(page, who, `/cases/${encodeURIComponent(number)}`);
  await page
    .locator(".actions")
    .getByRole("button", { name: /^办理：/ })
    .click();
}

async function answers(page, answer) {
  await page.locator(".answer", { hasText: answer }).click();
  await page.locator(".act-buttons .ant-btn-primary").click();
  await page.locator(".act").waitFor({ state: "detached" });
}

for (const size of ["wide", "phone"]) {
  describe(size, () => {
    it("files a resignation, registers the meeting, and publishes that the seat is vacant", () =>
      at.visit(size, async (page) => {
        const [chair, community] = chairs[size];
        const today = (await play.ask(chair, "GET", "/clock")).now.slice(0, 10);
        const date = async (field) => {
          await page.locator(field).fill(today);
          await page.locator(field).press("Enter");
        };
        await enter(page, chair, "/launch/departure");
        const choose = async (field, text) => {
          await page.locator(field).click();
          await page.locator(".ant-select-item-option", { hasText: text }).last().click();
        };
        await choose("#f_community", community);
        await page.locator("#f_name").fill("示例-韩平");
        await choose("#f_cause", "辞职");
        await date("#f_day");
        await page.locator("#f_proof").fill("书面辞职信，9 月收到。");
        await page.locator("#f_serving").fill("7");
        assert.equal(await page.locator("#f_present").count(), 0, "the meeting has not met yet");
        await page.locator(".plan").first().waitFor();
        await shot(page, `departure-form-${size}`);
        await page.getByRole("button", { name: "提交", exact: true }).click();
        await page.waitForURL(/\/cases\/XW-ZZ/);
        const number = decodeURIComponent(page.url().split("/").at(-1));
        await page.getByText("召开居民（代表）会议审议辞职").first().waitFor();
        await shot(page, `departure-filed-${size}`);

        await opens(page, chair, number);
        await page.getByRole("radio", { name: "居民代表会议" }).check();
        await date("#f_held");
        await page.locator("#f_eligible").fill("60");
        await page.locator("#f_present").fill("39");
        await page.locator("#f_yes").fill("39");
        await page.getByText("须至少到会 40 人").first().waitFor();
        await shot(page, `departure-few-${size}`);
        await page.locator("#f_present").fill("41");
        await page.getByText("会议有效，辞职获得通过").waitFor();
        await page
          .locator(".act input[type=file]")
          .setInputFiles({ name: "签到表.txt", mimeType: "text/plain", buffer: Buffer.from("签到") });
        await page.getByText("签到表.txt").first().waitFor();
        await shot(page, `departure-meeting-${size}`);
        await answers(page, "登记会议结果");

        await play.comes(street, number, "change");
        await opens(page, street, number);
        await page.getByRole("row", { name: /到会 41\/60 人 40 人 达到/ }).waitFor();
        await page.locator(".answer", { hasText: "公布变动" }).click();
        await page.getByText("居民委员会现有成员6人").waitFor();
        await shot(page, `departure-change-${size}`);
        await answers(page, "公布变动");
        await page.getByText("职务已终止").first().waitFor();
        await shot(page, `departure-case-${size}`);
      }));
  });
}

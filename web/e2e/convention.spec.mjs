// 居民公约修订 in the browser: what is asked for when it is filed, and the result of the assembly where it has met.
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { enter, serving, shot } from "./browser.mjs";
import { Play } from "./play.mjs";

let play;
const at = serving(async (url) => {
  play = new Play(url);
});

const people = { wide: ["sq0101.tao", "sq0101.jing"], phone: ["sq0102.jiang", "sq0102.duan"] };

/** Leaves a field empty, then fills it: what was said of the empty one is gone before the server has been asked again. */
async function mended(page, field, value, complaint) {
  const said = page.locator(`${field}__error`).getByText(complaint);
  await page.locator(field).focus();
  await page.locator(field).blur();
  await said.waitFor();
  let answer;
  const answered = new Promise((resolve) => {
    answer = resolve;
  });
  await page.route("**/check", (route) => answered.then(() => route.continue()));
  await page.locator(field).fill(value);
  await said.waitFor({ state: "detached" });
  answer();
  await page.unrouteAll({ behavior: "wait" });
}

for (const size of ["wide", "phone"]) {
  describe(size, () => {
    it("files a convention, and registers the assembly that decides on it", () =>
      at.visit(size, async (page) => {
        const [chair, party] = people[size];
        await enter(page, chair, "/launch/convention");
        await mended(page, "#f_title", "槐荫社区居民公约", "请填写公约名称");
        await page.locator("#f_why").fill("增加电动自行车充电和楼道堆物的约定。");
        await page.locator("#f_text").fill("第一条 楼道不堆放杂物。\n第二条 电动自行车在充电棚充电。");
        assert.equal(await page.locator("#f_present").count(), 0, "the assembly has not met yet");
        await page.locator(".finding, .plan").first().waitFor();
        await shot(page, `convention-form-${size}`);
        await page.getByRole("button", { name: "提交公约草案" }).click();
        await page.waitForURL(/\/cases\/XW-GY/);
        const number = decodeURIComponent(page.url().split("/").at(-1));

        await play.answer(party, number, "study", "agree");
        await play.comes(chair, number, "draft");
        const { filing } = await play.ask(chair, "GET", `/cases/${number}`);
        const form = { ...filing.form, body: "households" };
        await play.answer(chair, number, "draft", "submit", { opinion: "采纳 3 条意见。", form });
        await play.comes(chair, number, "assembly");

        await enter(page, chair, `/cases/${number}`);
        await page
          .locator(".actions")
          .getByRole("button", { name: /^办理：/ })
          .click();
        const { now } = await play.ask(chair, "GET", "/clock");
        await page.locator("#f_held").fill(now.slice(0, 10));
        await page.locator("#f_held").press("Enter");
        await mended(page, "#f_eligible", "1640", "请填写应到人数");
        await page.locator("#f_present").fill("902");
        await page.locator("#f_yes").fill("655");
        await page
          .locator(".act input[type=file]")
          .setInputFiles({ name: "签到表.txt", mimeType: "text/plain", buffer: Buffer.from("签到") });
        await page.getByText("签到表.txt").first().waitFor();
        await shot(page, `convention-assembly-${size}`);
        await page.locator(".act-buttons .ant-btn-primary").click();
        await page.locator(".act").waitFor({ state: "detached" });
        await page.getByText("审查公约是否合法并备案").first().waitFor();
        await shot(page, `convention-case-${size}`);
      }));
  });
}

it("dates a meeting that was held on paper by its own day", () =>
  at.visit("wide", async (page) => {
    const [chair, party] = ["sq0103.qi", "sq0103.fu"];
    const { now } = await play.ask(chair, "GET", "/clock");
    const ago = (days) => new Date(Date.parse(now.slice(0, 10)) - days * 86_400_000).toISOString().slice(0, 10);
    const form = { title: "听雨社区居民公约", why: "养犬", text: "遛狗牵绳。", draft_posted: ago(30) };
    const { number } = await play.ask(chair, "POST", "/cases", { kind: "convention", form });
    await play.answer(party, number, "study", "agree");
    await play.answer(chair, number, "draft", "called-on-paper", {
      opinion: "未收到意见。",
      form: { ...form, body: "households" },
    });

    await enter(page, chair, `/cases/${number}`);
    await page
      .locator(".actions")
      .getByRole("button", { name: /^办理：/ })
      .click();
    for (const [field, value] of Object.entries({ called_on: ago(15), held: ago(4) })) {
      await page.locator(`#f_${field}`).fill(value);
      await page.locator(`#f_${field}`).press("Enter");
    }
    for (const [field, value] of Object.entries({ eligible: "1640", present: "902", yes: "655" })) {
      await page.locator(`#f_${field}`).fill(value);
    }
    await page
      .locator(".act input[type=file]")
      .setInputFiles({ name: "会议记录.txt", mimeType: "text/plain", buffer: Buffer.from("记录") });
    await page.getByText("会议记录.txt").first().waitFor();
    await page.locator(".act-buttons .ant-btn-primary").click();
    await page.getByText("审查公约是否合法并备案").first().waitFor();

    const { tasks } = await play.ask(chair, "GET", `/cases/${number}`);
    assert.equal(tasks.find((t) => t.stage === "assembly").happened_on, ago(4));
  }));

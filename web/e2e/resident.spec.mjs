// The resident's side of a vote for everybody: old eyes, unsteady fingers, a keyboard alone, a screen reader.
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { fitForAll, smallTargets, smallTexts, spoken, violations } from "./access.mjs";
import { enter, serving, setTextSize, shot } from "./browser.mjs";
import { organiser, Vote } from "./vote.mjs";

let vote;
let codes;
const at = serving(async (url) => {
  vote = new Vote(url);
  await vote.propose();
  await vote.importRoll();
  await vote.open();
  codes = await vote.codes();
});

const textSizes = { 标准字: "18px", 特大字: "30px" };
const heading = (page, name) => page.getByRole("heading", { level: 1, name });
const button = (page, name) => page.getByRole("button", { name, exact: true });
const live = (page) => page.getByRole("status").first();

/** Presses Tab until an element has the focus; what has it can be seen to have it. */
async function tabTo(page, element) {
  for (let presses = 0; presses < 20; presses++) {
    await page.keyboard.press("Tab");
    const outline = await page.evaluate(() => {
      if (document.activeElement === document.body) {
        return Number.POSITIVE_INFINITY; // after the last element the focus is in the browser's own bar
      }
      const { outlineStyle, outlineWidth } = getComputedStyle(
        document.activeElement.closest("label") ?? document.activeElement,
      );
      return outlineStyle === "none" ? 0 : Number.parseFloat(outlineWidth);
    });
    assert.ok(outline >= 3, "the focus cannot be seen");
    if (await element.evaluate((e) => e === document.activeElement)) {
      return;
    }
  }
  assert.fail(`no Tab leads to ${element}`);
}

/** Waits for a new screen. It has arrived once its heading has the focus: that is where a screen reader begins. */
const arrive = (page, name) => page.locator("h1:focus", { hasText: name }).waitFor();

/** Whether an element is on a phone's screen without scrolling. */
async function isInSight(element) {
  const box = await element.boundingBox();
  return box.y >= 0 && box.y + box.height <= element.page().viewportSize().height;
}

describe("the measures", () => {
  it("find what is wrong with a page", () =>
    at.visit("phone", async (page) => {
      await page.goto("/v");
      await heading(page, "输入投票码").waitFor();
      await page.evaluate(() => {
        document
          .querySelector("main")
          .insertAdjacentHTML(
            "beforeend",
            '<p style="color:#999;font-size:18px">看不清</p><p style="font-size:17px">太小</p><button style="font-size:18px;height:59px">太矮</button><img>',
          );
      });
      const found = (await violations(page)).map((v) => v.split(":")[0]);
      assert.deepEqual(found.sort(), ["color-contrast", "image-alt"]);
      assert.deepEqual(await smallTexts(page), ["太小 (17)"]);
      assert.equal((await smallTargets(page)).length, 1);
    }));
});

for (const size of ["wide", "phone"]) {
  for (const [mode, px] of Object.entries(textSizes)) {
    it(`shows screens that everybody can read and touch (${size}, ${mode})`, () =>
      at.visit(size, async (page) => {
        const code = codes.pop();
        const name = `${size}-${px}`;
        await page.goto("/v");
        await setTextSize(page, px);
        await button(page, "下一步").click();
        await page.getByRole("alert").waitFor();
        await fitForAll(page);
        await shot(page, `resident-code-${name}`);

        await page.getByLabel("投票码").fill(code);
        await button(page, "下一步").click();
        await heading(page, "外墙与屋面改造").waitFor();
        await page.getByText("通过条件和公告全文").click();
        await page.getByText("个人信息与表决保密说明").click();
        await page.getByText("计票单位：业主").waitFor();
        await fitForAll(page);
        await shot(page, `resident-notice-${name}`);

        await button(page, "同意").click();
        await heading(page, "请确认您的选择").waitFor();
        await fitForAll(page);
        await shot(page, `resident-confirm-${name}`);

        await button(page, "确认同意，提交").click();
        await heading(page, "您的票已收到").waitFor();
        await fitForAll(page);
        await shot(page, `resident-receipt-${name}`);
      }));
  }

  it(`shows the public page and the organiser's board without a fault (${size})`, () =>
    at.visit(size, async (page) => {
      await page.goto(`/gs/${vote.number}`);
      await heading(page, "外墙与屋面改造").waitFor();
      await fitForAll(page);
      const text = await page.locator("main").innerText();
      for (const shown of [
        "预算 60 万元",
        "输入投票码，开始投票",
        "同意至少 12 人（全体 15 人均参与时）；仅 10 人参与时，至少 8 人。",
        "表决事项不予实施",
        " 24:00",
      ]) {
        assert.ok(text.includes(shown), `the public page does not say: ${shown}`);
      }
      await shot(page, `resident-public-${size}`);

      await enter(page, organiser, `/polls/${vote.number}`);
      await page.getByRole("region", { name: "业主人数" }).waitFor();
      assert.deepEqual(await violations(page), []);
    }));
}

it("shows the question, the cost and the choices on a phone's first screen", () =>
  at.visit("phone", async (page) => {
    await page.goto(`/v#${codes.pop()}`);
    await setTextSize(page, "18px");
    for (const part of [
      heading(page, "是否同意《听雨花园外墙与屋面改造方案》？"),
      page.getByRole("definition").filter({ hasText: /^预算 60 万元/ }),
      button(page, "弃权"),
    ]) {
      assert.ok(await isInSight(part), `${part} is out of sight`);
    }
    await shot(page, "resident-ballot");
  }));

for (const [mode, px] of Object.entries(textSizes)) {
  it(`opens the confirmation with its buttons in sight at 390 × 700, also after a double tap (${mode})`, () =>
    at.visit("phone", async (page) => {
      await page.setViewportSize({ width: 390, height: 700 });
      await page.goto(`/v#${codes.at(-1)}`); // nothing is cast, so the code stays unused
      await setTextSize(page, px);
      await button(page, "同意").dblclick();
      await heading(page, "请确认您的选择").waitFor();

      assert.equal(await page.evaluate(() => window.scrollY), 0);
      const parts = [page.getByText("您的票尚未提交"), button(page, "确认同意，提交"), button(page, "返回重选")];
      for (const part of parts) {
        assert.ok(await isInSight(part), `${part} is out of sight`);
      }
      if (px === textSizes.标准字) {
        const caution = await page.getByText("本次为记名表决").boundingBox();
        const below = await parts[0].boundingBox();
        assert.ok(caution.y + caution.height <= below.y, "the buttons cover the caution");
      }
      await shot(page, `resident-last-tap-${px}`);

      await page.goBack();
      await arrive(page, "外墙与屋面改造");
      await button(page, "同意").click();
      await button(page, "返回重选").click();
      await arrive(page, "外墙与屋面改造");
    }));
}

it("is done by keyboard alone, is read out in order, and is found again with the code", () =>
  at.visit("phone", async (page) => {
    const code = codes.pop();
    await page.goto("/v");
    await arrive(page, "输入投票码");
    const field = page.getByLabel("投票码");

    // An error belongs to its field.
    await setTextSize(page, "18px");
    await tabTo(page, button(page, "放大字号"));
    await page.keyboard.press("Enter");
    await page.keyboard.press("Enter");
    await tabTo(page, field);
    await page.keyboard.type("1234");
    await page.keyboard.press("Enter");
    await page.getByRole("alert").getByText("已输入 4 位").waitFor();
    const typed = await spoken(page, "#code");
    assert.deepEqual([typed.role, typed.name, typed.invalid], ["textbox", "投票码", "true"]);
    assert.match(typed.description, /^投票码共 16 位，已输入 4 位.*投票码印在发给您的信上/);
    await page.keyboard.press("Control+A");
    await page.keyboard.type(code);
    await page.keyboard.press("Enter");

    // A new screen is read from its heading on, which is the question.
    await arrive(page, "外墙与屋面改造");
    await page.getByRole("group", { name: "是否同意《听雨花园外墙与屋面改造方案》？" }).waitFor();
    await tabTo(page, button(page, "同意"));
    await page.keyboard.press("ArrowDown"); // an arrow key chooses nothing
    await tabTo(page, button(page, "不同意"));
    await page.keyboard.press("Enter");
    await arrive(page, "请确认您的选择");
    assert.equal(await live(page).innerText(), "", "something is said before anything has happened");
    await tabTo(page, button(page, "确认不同意，提交"));
    await page.keyboard.press("Enter");

    // What became of it is said where a screen reader listens, and the heading has the focus.
    await arrive(page, "您的票已收到");
    assert.equal(await live(page).innerText(), "您的票已收到：不同意。");
    const tracker = page.locator(".r-tracker");
    const first = await tracker.innerText();

    await tabTo(page, button(page, "返回，更改选择"));
    await page.keyboard.press("Enter");
    await arrive(page, "外墙与屋面改造");
    await tabTo(page, button(page, "同意"));
    await page.keyboard.press("Space");
    await arrive(page, "请确认您的选择");
    await tabTo(page, button(page, "确认同意，提交"));
    await page.keyboard.press("Enter");
    await arrive(page, "您的票已收到");
    await page.getByText("您此前的表决票不再计入").waitFor();
    const second = await tracker.innerText();
    assert.notEqual(second, first);
    await tabTo(page, button(page, "完成并退出"));
    await page.keyboard.press("Enter");
    await arrive(page, "输入投票码");
    assert.equal(await live(page).innerText(), "");

    // Whoever has the code finds the own vote first; nobody types the code again to come back.
    await page.goto("/v");
    await field.fill(code);
    await button(page, "下一步").click();
    await arrive(page, "外墙与屋面改造");
    const own = page.getByText("您已表决（网上）：同意。");
    assert.ok(await isInSight(own));
    await page.getByText("通过条件和公告全文").click();
    await page.getByRole("link", { name: "查看公告全文" }).click();
    await page.getByRole("heading", { name: "表决事项" }).waitFor();
    await page.goBack();
    await own.waitFor();

    // So is the receipt, and what it replaced.
    await button(page, "查看我的回执").click();
    await heading(page, "您的票").waitFor();
    assert.equal(await tracker.innerText(), second);
    const earlier = page.getByRole("region", { name: "此前的表决票" }).getByRole("listitem");
    assert.equal(await earlier.count(), 1);
    assert.match(await earlier.innerText(), new RegExp(`不同意（网上）\\s+回执号 ${first}\\s+已被新票取代，不计票`));
    await button(page, "查验表决票").click();
    const check = page.getByRole("region", { name: "查验结果" });
    await check.waitFor({ timeout: 90_000 }); // the ledger is signed once a minute
    assert.match(await check.innerText(), /您的票：同意，\d+月\d+日 \d\d:\d\d 收到\s+该票为投票记录第 \d+ 条/);
    await fitForAll(page);
    await shot(page, "resident-again");

    await button(page, "完成并退出").click();
    await page.reload();
    await arrive(page, "输入投票码");
    assert.equal(await field.inputValue(), "", "the code stays behind");
  }));

it("shows the result and what a receipt is worth on a page that everybody can read", async () => {
  // Too few have voted, so the result comes after the extension.
  const { poll } = await vote.board();
  await vote.jump(poll.closes);
  await vote.until("the extended period", async () => {
    const { deadlines } = await vote.ask(organiser, "GET", `/cases/${vote.number}`);
    return deadlines.some((d) => d.clock === "voting" && Date.parse(d.deadline.due) > Date.parse(poll.closes));
  });
  await vote.count();

  await at.visit("phone", async (page) => {
    await page.goto(`/gs/${vote.number}`);
    await page.getByRole("heading", { name: "初步统计结果" }).waitFor();
    assert.match(
      await page.locator("h1 + p").innerText(),
      /^(通过|未通过|参与未达.*)：(同意|参与) \d+\/\d+ 人（初步统计结果）$/,
    );
    await shot(page, "resident-result-first");
    await page.getByLabel("回执号").fill("0000000000000000");
    await button(page, "核对我的回执").click();
    await page.getByRole("region", { name: "回执核对" }).waitFor();
    await fitForAll(page);
    await shot(page, "resident-result");
  });
});

// Every action of a case, from its page, by the people who may take it; each says afterwards what happened.
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { accountField, choose, enter, find, go, serving, shot, told } from "./browser.mjs";
import { awaited, moreButton, pressMore, recorded } from "./case.mjs";
import { Play } from "./play.mjs";
import { demoPassword } from "./sessions.mjs";

let play;
const at = serving(async (url) => {
  play = new Play(url);
});

/** One page, in which one person after the other enters. */
const test = (name, work, size = "wide") =>
  it(name, () => at.visit(size, (page) => work(page, (login, path) => enter(page, login, path))));
const caseOf = (number) => `/cases/${number}`;

const panel = (page) => page.locator(".actions");
const decision = (page) => panel(page).getByRole("button", { name: /^办理：/ });
const sentence = (page, words) => page.locator(".case-standing", { hasText: words }).waitFor();

/** Opens the drawer of an action, lets the particulars be filled in, and sends it. */
async function act(page, name, fill) {
  await pressMore(page, name);
  await page.locator(".act").waitFor();
  await fill?.(page);
  await send(page);
}

async function send(page) {
  await page.locator(".act-buttons .ant-btn-primary").click();
  await page.locator(".act").waitFor({ state: "detached" });
}

/** Gives something to a person of a unit. */
const to = (unit, person, words) => async (page) => {
  await find(page, page.getByLabel("接收人"), `${person} ${unit}`);
  if (words) {
    await page.locator("#opinion").fill(words);
  }
};

/** Decides a task: opens the drawer from the panel, takes an answer and sends it. */
async function decide(page, answer, words) {
  await decision(page).click();
  await page.locator(".answer", { hasText: answer }).click();
  if (words) {
    await page.locator("#opinion").fill(words);
  }
}

describe("the actions of a case", () => {
  test("转办: the duty goes to the other, who decides", async (page, as) => {
    const number = await play.file();
    await as("office.qian", caseOf(number));
    await act(page, "转办", to("区委社会工作部", "示例-徐明", "请您接手。"));
    await told(page, "已办理：转办");
    await sentence(page, /等待 示例-徐明.*区委社会工作部/);
    await recorded(page, "示例-钱二 转办给 示例-徐明");
    await panel(page)
      .getByRole("button", { name: /^办理：/ })
      .waitFor({ state: "detached" });
    await as("office.xu", caseOf(number));
    await decide(page, "受理并听取街道社区意见");
    await send(page);
    await recorded(page, "示例-徐明（区委社会工作部）办理「形式审查」：受理");
  });

  for (const size of ["wide", "phone"]) {
    const name = `改派: an operator gives a task to somebody else, who decides (${size})`;
    const work = async (page, as) => {
      const number = await play.file();
      await as("ops.bai", caseOf(number));
      await pressMore(page, "改派");
      await page.locator(".act").waitFor();
      await page.locator(".act-buttons .ant-btn-primary").click();
      await page.locator(".act-foot .ant-alert").waitFor();
      await to("区委社会工作部", "示例-徐明", "经办人休假，改由徐明办理。")(page);
      await shot(page, `reassign-${size}`);
      await send(page);
      await sentence(page, /等待 示例-徐明.*区委社会工作部/);
      await recorded(page, "示例-白运 改派给 示例-徐明");
      await recorded(page, "经办人休假，改由徐明办理。");
      // Who had it cannot decide any more; who has it can.
      await as("office.qian", caseOf(number));
      await sentence(page, "等待 示例-徐明");
      assert.equal(
        await panel(page)
          .getByRole("button", { name: /^办理：/ })
          .count(),
        0,
      );
      await as("office.xu", "/desk");
      await page.locator(".task", { hasText: number }).waitFor();
      await go(page, caseOf(number));
      await decide(page, "受理并听取街道社区意见");
      await send(page);
      await recorded(page, "示例-徐明（区委社会工作部）办理「形式审查」：受理");
    };
    test(name, work, size);
  }

  test("委派: the helper gives an opinion and it comes back", async (page, as) => {
    const number = await play.reviewed();
    await as("mzj.shi", caseOf(number));
    await act(page, "委派", to("梧桐里街道", "示例-金街", "请核实工作量。"));
    await recorded(page, "示例-施民 委派给 示例-金街");
    await (await awaited(page, "示例-金街")).getByText("受 区民政局 委派").waitFor();
    await as("jd01.jin", "/desk");
    await page
      .locator(".task", { hasText: number })
      .getByRole("button", { name: /^办理：/ })
      .click();
    await page.locator(".answer").click();
    await page.locator("#opinion").fill("每个社区 12 人·天属实。");
    await page.locator(".act-buttons .ant-btn-primary").click();
    await told(page, "已办理：");
    await go(page, caseOf(number));
    await recorded(page, "已协办，交回 区民政局");
    await as("mzj.shi", caseOf(number));
    await decide(page, "建议准入");
    await send(page);
    await recorded(page, "示例-施民（区民政局）办理「评估会审」：建议准入");
  });

  test("前加签, 后加签, 减签: the signers come before and after, and one can be taken off", async (page, as) => {
    const number = await play.reviewed();
    await as("czj.zhang", caseOf(number));
    await act(page, "前加签", to("区政府办", "示例-严办", "请先看经费口径。"));
    await recorded(page, "示例-张财 前加签：交 示例-严办（区政府办）");
    await recorded(page, "请先看经费口径。");
    await (await awaited(page, "区财政局")).getByText("待加签人或受委派人办理").waitFor();
    // Whoever waits for a signer cannot decide yet, and is told so.
    await panel(page)
      .getByRole("button", { name: /^办理：/ })
      .waitFor({ state: "detached" });
    await act(page, "减签", async () => {
      await choose(page, page.getByRole("combobox", { name: "减签人员" }), "示例-严办");
      await page.locator("#opinion").fill("已电话沟通。");
    });
    await recorded(page, "示例-张财 减签");
    await recorded(page, "已电话沟通。");
    await (await awaited(page, "示例-严办")).waitFor({ state: "detached" });

    await act(page, "前加签", to("区政府办", "示例-严办"));
    await (await awaited(page, "示例-严办")).waitFor();
    await as("zfb.yan", caseOf(number));
    await decide(page, /^同意/, "口径一致。");
    await send(page);
    await recorded(page, "口径一致。");
    await as("czj.zhang", caseOf(number));
    await act(page, "后加签", to("区督查室", "示例-华督"));
    await recorded(page, "示例-张财 后加签：交 示例-华督（区督查室）");
    await decide(page, "建议准入");
    await send(page);
    await (await awaited(page, "示例-华督")).getByText("后加签").waitFor();
    await as("dc.hua", caseOf(number));
    await decide(page, /^同意/);
    await send(page);
    await recorded(page, "示例-华督（区督查室）办理「评估会审」：同意");
  });

  for (const size of ["wide", "phone"]) {
    const name = `暂停 and 恢复: the clock stands, says why, and goes on with what remained (${size})`;
    const work = async (page, as) => {
      const number = await play.accepted();
      await as("office.qian", caseOf(number));
      await act(page, "暂停计时", async () => {
        await page.locator(".act-buttons .ant-btn-primary").click();
        await page.locator(".act .ant-alert", { hasText: "请选择事由" }).waitFor();
        await choose(page, page.getByRole("combobox", { name: "事由" }), "专家评审");
        await page.locator("#opinion").fill("委托评审，依据准入办法示例条款。");
        await shot(page, `pause-${size}`);
      });
      await sentence(page, "已暂停计时");
      await sentence(page, /自9月7日（周一）起/);
      await sentence(page, /恢复后剩余 \d+ 个工作日/);
      await recorded(page, "委托评审，依据准入办法示例条款。");
      await page.getByRole("tab", { name: /^流程/ }).click();
      await page.getByRole("button", { name: "全部期限" }).click();
      await page.locator(".clock", { hasText: "专家评审" }).first().waitFor();
      await shot(page, `paused-${size}`);
      assert.equal(await (await moreButton(page, "暂停计时")).count(), 0);
      await act(page, "恢复计时");
      await sentence(page, /^等待.*剩余 \d+ 个工作日/);
      await recorded(page, "恢复计时");
    };
    test(name, work, size);
  }

  for (const size of ["wide", "phone"]) {
    const name = `挂起 and 解除挂起: nobody acts meanwhile, everybody is told by whom and why (${size})`;
    const work = async (page, as) => {
      const number = await play.accepted();
      await as("ops.bai", caseOf(number));
      await act(page, "挂起", () => page.locator("#opinion").fill("群众来信反映加码，核查中。"));
      await sentence(page, "已挂起：示例-白运");
      await sentence(page, "理由：群众来信反映加码，核查中");
      await shot(page, `suspended-${size}`);
      await as("jd01.jin", caseOf(number));
      await sentence(page, "解除后方可办理");
      assert.equal(await decision(page).count(), 0);
      await as("jd01.jin", `/?text=${number}`);
      const row = page.locator("li.task", { hasText: number });
      await row.getByText("已挂起").waitFor();
      assert.equal(await row.getByRole("checkbox").count(), 0);
      await shot(page, `suspended-row-${size}`);
      await as("ops.bai", caseOf(number));
      await act(page, "解除挂起", () => page.locator("#opinion").fill("核查完毕，没有加码。"));
      await sentence(page, /^等待.*剩余 \d+ 个工作日/);
      await recorded(page, "办件自9月7日");
      await as("jd01.jin", caseOf(number));
      await decision(page).waitFor();
    };
    test(name, work, size);
  }

  for (const [mode, word, next] of [
    ["逐级重审", "（逐级重审）", /^等待.*填报意见.*剩余 \d+ 个工作日/],
    ["直达本环节", "（直达本环节）", /^等待.*会签评估意见.*剩余 \d+ 个工作日/],
  ]) {
    test(`退回·${mode}: back to the formal review, and from there the way that was chosen`, async (page, as) => {
      const number = await play.reviewed();
      await as("czj.zhang", caseOf(number));
      await decide(page, "退回前面的环节", "请补充经费来源说明。");
      await choose(page, page.getByRole("combobox", { name: "退回到" }), "形式审查");
      await page.getByRole("radio", { name: new RegExp(`^${mode}`) }).check();
      await send(page);
      await recorded(page, `「评估会审」：退回前面的环节${word}`);
      await recorded(page, "请补充经费来源说明。");
      await sentence(page, /^等待.*区委社会工作部/);
      await page.locator(".segment-now", { hasText: "受理" }).waitFor();
      await as("office.qian", caseOf(number));
      await decide(page, "受理并听取街道社区意见");
      await send(page);
      await sentence(page, next);
    });
  }

  test("催办: once, and not again at once", async (page, as) => {
    const number = await play.file();
    await as("tjj.sun", caseOf(number));
    await sentence(page, /等待 示例-钱二.*未读/);
    const urge = page.getByRole("button", { name: /^催办/ });
    await urge.click();
    await told(page, "已催办");
    await recorded(page, "示例-孙一 催办（今日第 1 次）", { routine: true });
    await page.getByText("两次催办须间隔 2 小时").first().waitFor({ state: "attached" });
    assert.equal(await urge.getAttribute("aria-disabled"), "true");
    await as("office.qian", "/desk");
    await page.locator(".task", { hasText: number }).getByText("被催办 1 次").waitFor();
  });

  test("抄送 and 已阅: the copy arrives, is counted, is read, and the case says so", async (page, as) => {
    const number = await play.file();
    await as("office.qian", caseOf(number));
    await act(page, "抄送", to("区督查室", "示例-华督", "请关注进度。"));
    await recorded(page, "示例-钱二 抄送 示例-华督（区督查室）。");
    await as("dc.hua", "/desk");
    const bell = page.getByRole("button", { name: /^消息，/ });
    await bell.click();
    await page.locator(".message-unread", { hasText: "抄送给您" }).waitFor();
    await go(page, "/desk?tab=copies&unread=1");
    const copy = page.locator(".task", { hasText: number });
    await copy.getByRole("button", { name: /标为已阅/ }).click();
    await page.getByText("暂无未阅的抄送").waitFor();
    await page.getByRole("switch", { name: "仅看未阅" }).click();
    await copy.getByText("已阅").first().waitFor();
    await as("office.qian", caseOf(number));
    await recorded(page, "示例-华督 已阅", { routine: true });
  });

  test("撤回: a decision is taken back while nobody has gone on", async (page, as) => {
    const number = await play.file();
    await as("office.qian", caseOf(number));
    await decide(page, "受理并听取街道社区意见");
    await send(page);
    await sentence(page, "填报意见");
    await act(page, "撤回", () => page.locator("#opinion").fill("漏看一份附件。"));
    await sentence(page, "等待您决定是否受理");
    await (await recorded(page, "办理「形式审查」")).getByText("已撤回").waitFor();
    await panel(page)
      .getByRole("button", { name: /^办理：/ })
      .waitFor();
  });

  test("is done by keyboard alone, from the login page to the decision", async (page) => {
    const number = await play.file();
    await page.goto("/login");
    await focusBy(page, await accountField(page));
    await page.keyboard.type("office.qian");
    await page.keyboard.press("Tab");
    await page.keyboard.type(demoPassword);
    await page.keyboard.press("Enter");
    await page.getByRole("heading", { name: "工作台" }).waitFor();
    const task = page.locator(".task", { hasText: number });
    await focusBy(page, task.getByRole("button"));
    await page.keyboard.press("Enter");
    await page.locator(".act").waitFor();
    await focusBy(page, page.locator(".answer input").first());
    await page.keyboard.press("Space");
    await focusBy(page, page.locator("#opinion"));
    await page.keyboard.type("材料齐全，予以受理。");
    await page.keyboard.press("Control+Enter");
    await told(page, "已办理：");
    await go(page, caseOf(number));
    await recorded(page, "材料齐全，予以受理。");
  });
});

/** Presses Tab until something has the focus. */
async function focusBy(page, wanted) {
  for (let n = 0; n < 80; n++) {
    if (await wanted.evaluate((e) => e === document.activeElement)) {
      return;
    }
    await page.keyboard.press("Tab");
  }
  assert.fail("cannot be reached with the Tab key");
}

// An official's day in the browser, at the desk (1280 px) and on a phone (390 px). It starts a fresh demonstration
// of bin/gongzhi by itself; BASE_URL names another one.
// Screenshots are kept in e2e/artifacts.
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { seen, violations } from "./access.mjs";
import { enter, go, serving, shot, told } from "./browser.mjs";
import { pressHead, recorded } from "./case.mjs";
import { Play } from "./play.mjs";

let play;
const at = serving(async (url) => {
  play = new Play(url);
});

/** Signs in by one click, found by unit and post as a visitor of the demonstration would. */
async function signIn(page, words) {
  await page.goto("/login?next=/desk");
  await page.getByRole("button", { name: /All accounts$/ }).click();
  await page.getByLabel("查找演示账号").fill(words);
  await page.locator(".demo-account").first().click();
  await page.waitForURL("**/desk");
  await page.getByRole("heading", { name: "工作台" }).waitFor();
}

async function fillIn(page) {
  await page.locator("#f_title").fill("协助 2026 年秋季小微服务网点摸底登记");
  await page.locator("#f_legal").fill("年度统计调查项目（文号示例），不含执法");
  await page.locator("#f_need").fill("网点分散，社区熟悉地址");
  await page.locator("#f_content").fill("陪同统计员入户，核对网点地址和联系人，不代填表格");
  await pickDay(page, "#f_start", "2026-11-16");
  await pickDay(page, "#f_end", "2026-12-20");
  // Tab leaves the open list of communities, and chooses none of them.
  const units = page.locator(".units");
  await units.getByRole("combobox").press("Enter");
  await units.getByRole("combobox", { expanded: true }).press("Tab");
  await units.getByRole("combobox", { expanded: false }).waitFor();
  await units.getByText("已选 0 个").waitFor();
  await page.getByRole("button", { name: "全选" }).click();
  await page.locator("#f_person_days").fill("12");
  await page.locator("#f_fen").fill("9600");
  await page.locator("#f_payer").fill("星梧区统计局");
  await page.locator("#f_exit").fill("12月20日到期自动退出；抽查发现加码即撤销");
  await page.locator("#f_contact").fill("示例-孙一");
  await page.locator("#f_contact").blur();
}

const benefitFile = `format: 9
name: 示例补助
summary: 示例事项
prefix: SLB
starts: [community.director]
title: "示例补助：{payee}"
above: {role: street.head, at: streets}
form:
  - {name: payee, title: 姓名, type: text}
  - {name: sum, title: 补助金额, type: money}
order:
  - name: review
    ask:
      <<: &usual {does: 办理, within: [{n: 3, unit: workday}], basis: {text: 本区设定, tag: D}}
      title: 审批
      who: {role: street.head, at: streets}
      answers: [{answer: agree, label: 同意发放, means: consent}]
  - name: pay
    ask:
      <<: *usual
      title: 发放
      who: {role: street.office, at: streets}
      payment: {amount: sum, payees: [payee]}
      answers: [{answer: paid, label: 已发放, means: done, pays: true, attachment: true}]
  - {name: done, end: {state: completed, text: 已发放}}
`;

let benefitKind;

/** Files three benefits of 100 yuan, and returns their numbers. The first call publishes their procedure. */
async function fileBenefits() {
  if (!benefitKind) {
    const { kind, revision } = await play.ask("admin.shui", "POST", "/definitions", { file: benefitFile });
    const proposed = await play.ask("admin.shui", "POST", `/definitions/${kind}/versions`, { revision });
    await play.ask("ops.bai", "POST", `/definitions/${kind}/review`, { revision: proposed.revision, agree: true });
    benefitKind = kind;
  }

  const numbers = [];
  for (const payee of ["丁一", "丁二", "丁三"]) {
    const filing = { kind: benefitKind, form: { payee, sum: 10_000 } };
    numbers.push((await play.ask("sq0101.tao", "POST", "/cases", filing)).number);
  }
  return numbers;
}

/** Ticks all the benefits on somebody's desk, and returns the bar of the ticked tasks. */
async function tickBenefits(page, login, numbers) {
  await enter(page, login, "/desk?sort=opened");
  for (const number of numbers) {
    await page.locator(".task", { hasText: number }).waitFor();
  }
  await page.locator(".task", { hasText: numbers[0] }).getByRole("checkbox").click();
  const bar = page.getByRole("region", { name: "批量办理" });
  await bar.getByRole("button", { name: "全选本环节 3 件" }).click();
  await bar.getByText("已选 3 件").waitFor();
  return bar;
}

async function pickDay(page, field, day) {
  const input = page.locator(field);
  await input.fill(day);
  await input.press("Enter");
}

for (const size of ["wide", "phone"]) {
  describe(`${size}`, () => {
    const visit = (work) => at.visit(size, work);

    it("signs in, and out of a page that needs it back to it", () =>
      visit(async (page) => {
        await page.goto("/cases?text=2026");
        await page.waitForURL("**/login?next=**");
        await seen(page, "login");
        await signIn(page, "统计局 经办");
        await shot(page, `desk-${size}`);
      }));

    it("blocks what is on the negative list and says so while it is typed", () =>
      visit(async (page) => {
        await enter(page, "tjj.sun", "/launch/admission");
        await page.locator("#f_title").fill("组织商户提高扫码率");
        await page.locator("#f_content").fill("督促商户扫码率达到 95%");
        await page.locator("#f_content").blur();
        await page.locator(".finding", { hasText: "负面清单" }).first().waitFor();
        const submit = page.getByRole("button", { name: "提交申请" });
        assert.equal(await submit.getAttribute("aria-disabled"), "true");
        await seen(page, "negative");
      }));

    it("files an application and finds it again", () =>
      visit(async (page) => {
        await enter(page, "tjj.sun", "/launch/admission");
        await fillIn(page);
        await page.getByText(/^已保存 \d\d:\d\d$/).waitFor();
        await page.locator(".finding").first().waitFor();
        await shot(page, `form-${size}`);
        const submit = page.getByRole("button", { name: "提交申请" });
        await page.waitForFunction((b) => b?.getAttribute("aria-disabled") !== "true", await submit.elementHandle());
        await submit.click();
        await page.waitForURL("**/cases/*-ZR-*");
        await page.locator(".case-standing").waitFor();
        await shot(page, `case-${size}`);
        await page.getByRole("tab", { name: /^流程/ }).click();
        await page.getByRole("figure", { name: "流程图" }).locator("[aria-current=step]").first().click();
        await page.locator(".ledger td").first().waitFor();
        await shot(page, `deadlines-${size}`);
        await pressHead(page, "打印审批表");
        await page.locator(".doc table").first().waitFor();
        await shot(page, `print-${size}`);
      }));

    it("files the next application as a copy of the last one, with new days", () =>
      visit(async (page) => {
        await enter(page, "tjj.sun", "/launch/admission");
        await page.getByRole("button", { name: "复制上一件" }).click();
        await told(page, "已复制");
        assert.match(await page.locator("#f_content").inputValue(), /陪同统计员入户/);
        assert.equal(await page.locator("#f_start").inputValue(), "");
        await pickDay(page, "#f_start", "2026-11-16");
        await pickDay(page, "#f_end", "2026-12-20");
        await seen(page, "copied");
        await page.locator("button:not([aria-disabled=true])", { hasText: "提交申请" }).click();
        await page.waitForURL(/\/cases\/XW-ZR-/);
      }));

    it("decides one task after the other without leaving the desk", () =>
      visit(async (page) => {
        for (let n = 0; n < 3; n++) {
          await play.file();
        }
        await enter(page, "office.qian");
        const todo = page.getByRole("tab", { name: /^待办/ });
        const before = Number((await todo.innerText()).match(/\d+/)[0]);
        const rows = page.locator(".task");
        await rows.nth(2).waitFor();
        assert.deepEqual(await violations(page), []);
        await page.keyboard.press("j");
        await page.keyboard.press("j");
        await page.keyboard.press("k");
        await page.keyboard.press("Enter");
        await page.locator(".act").waitFor();
        const deciding = () => new URL(page.url()).searchParams.get("task");
        const [first, decided] = [deciding(), await page.locator(".act").elementHandle()];
        await page.locator(".answer").first().click();
        await page.locator("#opinion").fill("材料齐全，同意。");
        await shot(page, `decide-${size}`);
        await page.keyboard.press("Control+Enter");
        await told(page, "已办理：受理");
        await page.locator(".act-about", { hasText: `剩余 ${before - 2} 件` }).waitFor();
        await decided.waitForElementState("hidden"); // the count may come first
        await page.locator(".answer").first().waitFor();
        assert.equal(await page.locator(".answer input:checked").count(), 0, "the next one is not decided beforehand");
        assert.equal(await page.locator("#opinion").inputValue(), "");
        assert.notEqual(deciding(), first);
        await page.getByRole("button", { name: "暂不办理" }).click();
        await page.getByRole("tab", { name: `待办 ${before - 1}` }).waitFor();
      }));

    it("gives several matters one answer, and each has it on record", () =>
      visit(async (page) => {
        const numbers = [await play.file(), await play.file()];
        await enter(page, "office.qian", "/desk?sort=opened");
        for (const number of numbers) {
          await page.locator(".task", { hasText: number }).waitFor();
        }
        for (const number of numbers) {
          await page.locator(".task", { hasText: number }).getByRole("checkbox").click();
        }
        const bar = page.getByRole("region", { name: "批量办理" });
        await bar.getByText("已选 2 件").waitFor();
        await shot(page, `ticks-${size}`);
        await bar.getByRole("button", { name: /^受理/ }).click();
        await page.locator("#opinion").fill("两件材料都齐全。");
        assert.deepEqual(await violations(page), []);
        await shot(page, `many-${size}`);
        await page.getByRole("button", { name: "办理 2 件" }).click();
        await told(page, "已办理 2 件");
        for (const number of numbers) {
          await go(page, `/cases/${number}`);
          await recorded(page, "两件材料都齐全。");
        }
      }));

    it("approves and pays the ticked cases of a designed procedure", async () => {
      const numbers = await fileBenefits();
      await visit(async (page) => {
        const bar = await tickBenefits(page, "jd01.shao", numbers);
        await bar.getByRole("button", { name: "同意发放" }).click();
        await page.getByText("合计 300.00 元").waitFor();
        await page.getByRole("button", { name: "办理 3 件" }).click();
        await page.getByText("已办理 3 件。").waitFor();
      });
      await visit(async (page) => {
        const bar = await tickBenefits(page, "jd01.jin", numbers);
        const saved = page.waitForEvent("download");
        await bar.getByRole("button", { name: "导出发放表" }).click();
        assert.match((await saved).suggestedFilename(), /^发放表.*\.xlsx$/);
        await shot(page, `ticked-payments-${size}`);
        await bar.getByRole("button", { name: "已发放" }).click();
        const dialog = page.getByRole("dialog");
        const voucher = { name: "凭证.txt", mimeType: "text/plain", buffer: Buffer.from("凭证") };
        await dialog.locator("input[type=file]").setInputFiles(voucher);
        await dialog.getByRole("link", { name: "凭证.txt" }).waitFor();
        await shot(page, `many-payments-${size}`);
        assert.deepEqual(await violations(page), []);
        await dialog.getByRole("button", { name: "办理 3 件" }).click();
        await dialog.getByText("已办理 3 件。").waitFor();
        await shot(page, `many-paid-${size}`);
      });
    });

    it("answers whether something may be asked of a community", () =>
      visit(async (page) => {
        await enter(page, "sq0101.tao", "/lists");
        await page.getByLabel("工作描述").fill("统计商户扫码率");
        await page.locator(".verdict-no").waitFor();
        await shot(page, `lists-${size}`);
      }));

    it("shows every list with its filters in the address", () =>
      visit(async (page) => {
        await enter(page, "tjj.sun", "/cases?text=没有这样的办件");
        await page.getByText("暂无符合条件的办件").waitFor();
        await page.getByRole("button", { name: "清除筛选" }).click();
        await page.waitForURL("**/cases");
        await shot(page, `cases-${size}`);
      }));

    it("can be used by keyboard alone", () =>
      visit(async (page) => {
        await enter(page, "tjj.sun", "/cases");
        await page.getByRole("heading", { name: "办件" }).waitFor();
        await page.keyboard.press("Tab");
        assert.equal(await page.evaluate(() => document.activeElement?.textContent), "跳到正文");
        await page.keyboard.press("Enter");
        assert.equal(await page.evaluate(() => document.activeElement?.id), "main");
        await page.keyboard.press("Tab");
        const outline = await page.evaluate(() => {
          const style = getComputedStyle(
            document.activeElement?.closest(".ant-input-affix-wrapper") ?? document.activeElement,
          );
          return style.outlineStyle !== "none" || style.boxShadow !== "none" || style.borderColor !== "";
        });
        assert.ok(outline, "the focus cannot be seen");
      }));
  });
}

// The link of a message to a task: a phone gets the light page, which has the console's forms on other libraries.
import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "./access.mjs";
import { serving, shot } from "./browser.mjs";
import { Play } from "./play.mjs";
import { cookieOf, demoPassword } from "./sessions.mjs";

let play;
const at = serving((url) => {
  play = new Play(url);
});

async function taskOf(login, number) {
  const { tasks } = await play.ask(login, "GET", `/cases/${number}`);
  return tasks.find((t) => t.my && t.state === "open").id;
}

async function follow(page, login, number) {
  const [name, value] = (await cookieOf(at.url, login)).split("=");
  await page.context().addCookies([{ name, value, url: at.url }]);
  await page.goto(`/cases/${number}?act=${await taskOf(login, number)}`);
}

const visit = (size, work) => at.visit(size, work, { own: true });

test("on a phone one signs in and answers without the console", () =>
  visit("phone", async (page) => {
    const number = await play.file();
    const link = `/cases/${number}?act=${await taskOf("office.qian", number)}`;
    const scripts = [];
    page.on("request", (r) => r.resourceType() === "script" && scripts.push(r.url()));
    await page.goto(link);
    await page.getByRole("button", { name: "登录", exact: true }).click();
    await page.getByText("请填写账号").waitFor();
    assert.equal(await page.getByText("登录已过期").count(), 0);
    await page.getByLabel("账号", { exact: true }).fill("office.qian");
    await page.getByLabel("密码").fill(demoPassword);
    await page.keyboard.press("Enter");

    await page.locator(".answer", { hasText: "补正" }).click();
    await page.locator(".act [type=submit]").click();
    await page.getByText("请填写意见或理由").waitFor();
    await page.locator(".choice", { hasText: "必要性" }).click();
    await page.getByRole("button", { name: "请补充经费来源说明。" }).click();
    await page
      .locator("input[type=file]")
      .setInputFiles({ name: "说明.txt", mimeType: "text/plain", buffer: Buffer.from("说明") });
    await page.getByRole("link", { name: "说明.txt" }).waitFor();
    await shot(page, "message-form");
    await page.locator(".act [type=submit]").click();
    await page.getByText("已提交").waitFor();
    const { tasks } = await play.ask("office.qian", "GET", `/cases/${number}`);
    assert.deepEqual([tasks[0].opinion, tasks[0].disputed], ["请补充经费来源说明。", ["need"]]);
    assert.deepEqual(
      scripts.filter((url) => /\/(index|components)-/.test(url)),
      [],
    );

    await page.goto(link);
    await page.getByText("您已办理：退回申请单位补正").waitFor();

    // The applicant's task is a long form, which only the console has.
    await follow(page, "tjj.sun", number);
    await page.locator(".ant-drawer #f_need").waitFor();
    assert.equal(new URL(page.url()).search, "");
  }));

test("on a phone a task is handed to a colleague who is searched for", () =>
  visit("phone", async (page) => {
    const number = await play.accepted();
    await follow(page, "jd01.jin", number);
    await page.getByText("转交他人").click();
    await page.getByRole("button", { name: /^转办/ }).click();
    await page.locator("#target").fill("望潮");
    await page.locator(".choices fieldset", { hasText: "人员" }).locator(".choice", { hasText: "魏" }).first().click();
    await page.locator("#opinion").fill("请代为办理。");
    await page.locator(".act [type=submit]").click();
    await page.getByText("已提交").waitFor();
    const { tasks } = await play.ask("jd01.jin", "GET", `/cases/${number}`);
    assert.ok(tasks.some((t) => t.holder.user === "jd02.wei"));
  }));

test("when a colleague answers first, the opinion stays and the page says who did what", () =>
  visit("phone", async (page) => {
    const number = await play.file();
    await follow(page, "office.qian", number);
    await page.locator(".answer", { hasText: "不予受理" }).click();
    await page.locator("#opinion").fill("不属于区级事项。");
    await play.answer("office.xu", number, "formal-review", "accept");
    await page
      .locator(".act-foot")
      .getByText(/徐明.*已办理：受理/)
      .waitFor();
    await page.locator(".act [type=submit]").click();
    await page.getByText("已保存为草稿").waitFor();
    assert.equal(await page.locator("#opinion").inputValue(), "不属于区级事项。");
    await page.reload();
    await page.getByLabel("未提交的意见").getByText("不属于区级事项。").waitFor();
  }));

test("on a phone a short form is filled in without the console, and survives a reload and a lost reply", () =>
  visit("phone", async (page) => {
    const day = (await play.ask("jd01.jin", "GET", "/clock")).now.slice(0, 10);
    const form = {
      title: "音响租赁",
      item: "活动服务",
      supplier: "示例-东风商行",
      amount: 300_000,
      budget_line: "社区工作经费",
      from: day,
    };
    const { number } = await play.ask("jd01.jin", "POST", "/cases", { kind: "small-purchase", form });
    await play.answer("jd01.shao", number, "approval", "agree");
    await follow(page, "jd01.jin", number);
    await page.locator(".answer").first().click();
    await page.getByLabel("验收日期").and(page.locator("input")).fill(day);
    await page.locator("#f_final").fill("2,800");
    await page.locator("#opinion").fill("设备完好，已经");
    await page
      .locator("input[type=file]")
      .setInputFiles({ name: "发票.txt", mimeType: "text/plain", buffer: Buffer.from("发票") });
    await page.getByRole("link", { name: "发票.txt" }).waitFor();

    await page.reload();
    assert.equal(await page.locator("#f_final").inputValue(), "2,800.00");
    assert.equal(await page.locator("#opinion").inputValue(), "设备完好，已经");
    assert.equal(await page.locator(".task-page").count(), 1, "the console has opened");
    await shot(page, "message-short-form");
    assert.deepEqual(await violations(page), []);

    const submit = page.locator(".act [type=submit]");
    await page.route("**/tasks/*/actions", (route) => route.abort());
    await submit.click();
    await page.locator(".act-foot").getByText("网络异常").waitFor();
    assert.equal(await page.locator("#opinion").inputValue(), "设备完好，已经");

    // The answer arrives, and its reply does not.
    await page.route("**/tasks/*/actions", async (route) => {
      await route.fetch();
      await route.abort();
    });
    await submit.click();
    await page
      .getByText(/您已办理|已提交/)
      .first()
      .waitFor();
    const { filing, tasks } = await play.ask("jd01.jin", "GET", `/cases/${number}`);
    assert.deepEqual([filing.form.final, filing.form.accepted_on], [280_000, day]);
    assert.equal(tasks.find((t) => t.stage === "acceptance").opinion, "设备完好，已经");
  }));

test("a wide screen gets the page of the case, with the task open", () =>
  visit("wide", async (page) => {
    await follow(page, "office.qian", await play.file());
    await page.locator(".ant-drawer .answer").first().waitFor();
  }));

test("the joint meeting sees the burden on a phone, and sets the scope of a conditional admission", () =>
  visit("phone", async (page) => {
    const number = await play.file({
      communities: ["0101"],
      payer: "社区自筹",
      demands: { ledger: true, appraisal: true },
    });
    await play.answer("office.qian", number, "formal-review", "accept");
    await play.answer("jd01.jin", number, "street-hearing", "agree");
    await play.answer("sq0101.tao", number, "community-hearing", "object", { opinion: "现有人手无法承担。" });
    await play.answer("jw.cao", number, "joint-review", "object", { opinion: "不得考核排名。" });
    await follow(page, "lxh.zhao", number);
    await page.getByText("要求社区考核排名属于加重负担").waitFor();
    assert.match(await page.locator(".brief").innerText(), /社区自筹[\s\S]*另建台账、考核排名/);
    await page.getByText("现有人手无法承担。").waitFor();
    await shot(page, "message-burden");

    await page.locator(".answer", { hasText: /^准入并转入公布/ }).click();
    await page.getByRole("radio", { name: "结束时报送一次", checked: true }).waitFor();

    await page.locator(".answer", { hasText: "附条件准入" }).click();
    await page.getByRole("link", { name: "打开完整页面" }).click();
    await page.locator(".ant-drawer #f_payer").fill("区统计局");
    await page.locator("#f_fen").fill("12000");
    await page.locator("#f_person_days").fill("2");
    await page.getByRole("button", { name: "同意，但经费须先行到位。" }).click();
    await page.getByText("每社区 12,000").waitFor();
    await page.locator("#f_fen").scrollIntoViewIfNeeded();
    await shot(page, "message-conditions");
    await page.locator(".act [type=submit]").click();
    await page.getByText("已办理：附条件准入").waitFor();
    const { filing } = await play.ask("lxh.zhao", "GET", `/cases/${number}`);
    assert.deepEqual(
      [filing.form.fen, filing.form.payer, filing.versions[0].form.fen],
      [1_200_000, "区统计局", 960_000],
    );
    assert.deepEqual([filing.form.person_days, filing.form.reports], [2, "final"]);
  }));

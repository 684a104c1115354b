// Suppliers on their own pages: one registers, bids, and is late with a change; the buyer opens the offers and need not type who bids.
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { choose, enter, overflow, serving, shot } from "./browser.mjs";
import { unfold } from "./case.mjs";
import { Play } from "./play.mjs";
import { demoPassword } from "./sessions.mjs";

let play;
const at = serving(async (url) => {
  play = new Play(url);
});

const day = 24 * 60 * 60_000;
const streets = {
  wide: {
    office: "jd01.jin",
    counsel: "jd01.rong",
    review: "jd01.ren",
    communities: ["0101"],
    code: "91350100M000100Y43",
  },
  phone: {
    office: "jd02.wei",
    counsel: "jd02.kuai",
    review: "jd02.lian",
    communities: ["0201"],
    code: "52110108MJ01234562",
  },
};

const now = async () => (await play.ask("ops.bai", "GET", "/clock")).now;
const later = async (days) => new Date(Date.parse(await now()) + days * day).toISOString().slice(0, 10);
const form = async (login, number) => (await play.ask(login, "GET", `/cases/${number}`)).filing.form;
const jump = (to) => play.ask("ops.bai", "POST", "/clock/jump", { to });

/** Goes from the typed part of an offer to the page that shows its sum back. */
const next = (page) => page.getByRole("button", { name: "下一步：核对金额、选择文件" }).click();

/** A purchase whose notice is published; returns its number and the moment at which the offers are opened. */
async function invited(who) {
  const { number } = await play.ask(who.office, "POST", "/cases", {
    kind: "purchase",
    form: {
      title: "居家养老服务",
      item: "居家养老服务",
      nature: "service",
      communities: who.communities,
      need: "为 75 岁以上独居老人送餐、助浴。",
      from: await later(150),
      until: await later(500),
      budget: 96_000_000,
      budget_line: "居家养老服务（2026 年度）",
      channel: "talks",
      reserve: "open",
      kept_why: "按政策优先由社会组织承接",
      start: await later(38),
      contact: { name: "示例-周六", phone: "010-5550100", address: "梧桐路 1 号" },
    },
  });
  const completes = async (login, stage, answer, more) =>
    play.answer(login, number, stage, answer, {
      files: [await play.paper(login, "磋商文件.txt")],
      ...(more && { form: { ...(await form(login, number)), ...more } }),
    });
  await play.comes(who.office, number, "need");
  await completes(who.office, "need", "submit", {
    survey: (await now()).slice(0, 10),
    asked: ["示例-安康", "示例-暖阳", "示例-邻里"],
    heard: "增加助浴。",
    weight: 20,
    deduction: 10,
    criteria: [{ name: "服务方案", most: 80, standard: "每缺一个方面扣 10 分" }],
  });
  await play.answer("czj.bei", number, "funding", "accept");
  await completes(who.counsel, "counsel", "agree");
  await play.answer(who.review, number, "review", "agree", { opinion: "两项审查都没有发现问题。" });
  await jump(new Date(Date.parse(await now()) + 30 * day).toISOString());
  await play.comes(who.office, number, "start");
  const { tasks } = await play.ask(who.office, "GET", `/cases/${number}`);
  const { proposed } = await play.ask(
    who.office,
    "POST",
    `/tasks/${tasks.find((t) => t.stage === "start" && t.my).id}/check`,
    { form: await form(who.office, number) },
  );
  const { open, open_at, place } = proposed;
  await completes(who.office, "start", "publish", { open, open_at, place });
  return { number, closes: `${open}T${open_at}:00+08:00` };
}

for (const size of ["wide", "phone"]) {
  describe(size, () => {
    const who = streets[size];
    const name = `示例-暖阳养老服务中心（${size === "wide" ? "一" : "二"}）`;
    let purchase;

    it("takes the offer of a supplier who has registered", async () => {
      purchase = await invited(who);
      await at.visit(size, async (page) => {
        await page.goto("/gys");
        await page
          .getByRole("link", { name: /居家养老服务/ })
          .first()
          .waitFor();
        await shot(page, `suppliers-home-${size}`);
        await page.getByRole("link", { name: "注册" }).first().click();
        await page.getByLabel("统一社会信用代码").fill(who.code);
        await page.getByLabel("单位名称").fill(name);
        await page.getByLabel("联系人").fill("示例-岑联");
        await page.getByLabel("电话").fill("010-5550100");
        await page.getByLabel("设置密码").fill(`Nuanyang-${demoPassword}`);
        await page.getByLabel("确认密码").fill(`Nuanyang-${demoPassword}`);
        assert.equal(await overflow(page), 0);
        await shot(page, `suppliers-register-${size}`);
        await page.getByRole("button", { name: "注册" }).click();
        await page.getByText(name).first().waitFor();
        await page.goto(`/gys/cg/${purchase.number}`);
        await page.getByRole("link", { name: "磋商文件.txt" }).waitFor();
        await page.getByLabel("授权委托书").setInputFiles({
          name: "授权委托书.txt",
          mimeType: "text/plain",
          buffer: Buffer.from("兹授权"),
        });
        await shot(page, `suppliers-mandate-${size}`);
        await page.getByRole("button", { name: "上传授权委托书" }).click();
        await page.getByLabel("报价（元）").fill("0");
        await page.getByLabel("服务方案").fill("每日送餐，每周助浴一次。");
        await next(page);
        await page.getByText("报价须大于 0").waitFor();
        await page.getByLabel("报价（元）").fill("912,000");
        await next(page);
        await page.getByRole("region", { name: "核对" }).getByText("人民币玖拾壹万贰仟元整").waitFor();
        assert.equal(await overflow(page), 0);
        await page.getByLabel("响应文件", { exact: true }).setInputFiles({
          name: "响应文件.txt",
          mimeType: "text/plain",
          buffer: Buffer.from("报价明细"),
        });
        await shot(page, `suppliers-offer-${size}`);
        await page.getByRole("button", { name: "确认递交" }).click();
        await page.getByText("已收到您的响应文件").waitFor();
        assert.equal(await overflow(page), 0);
        await shot(page, `suppliers-receipt-${size}`);
        await page.getByText("致函采购单位").click();
        await page.getByLabel("质疑采购文件").check();
        await page.getByLabel("事项、理由和请求").fill("资格条件要求 10 年经验，请求修改。");
        await page.getByRole("button", { name: "发送" }).click();
        await page.getByText("已送达采购单位").waitFor();
        await shot(page, `suppliers-letter-${size}`);
        await enter(page, who.office, `/cases/${purchase.number}`);
        await page.getByText("截止后方可开启").waitFor();
        await shot(page, `suppliers-received-${size}`);
        await (await unfold(page, "子办件"))
          .getByRole("link", { name: /采购质疑/ })
          .first()
          .waitFor(); // it became a case when it arrived
        assert.equal(await page.getByText("912,000").count(), 0);
        await shot(page, `suppliers-sealed-${size}`);
      });
    });

    it("refuses him once it is late, and opens his offer for the buyer", () =>
      at.visit(size, async (page) => {
        await page.goto("/gys/login");
        await page.getByLabel("统一社会信用代码").fill(who.code.toLowerCase());
        await page.getByLabel("密码").fill(`Nuanyang-${demoPassword}`);
        await page.getByRole("button", { name: "登录" }).click();
        await page
          .getByRole("link", { name: /居家养老服务/ })
          .first()
          .click();
        await page.getByText("修改并重新递交").click();
        await page.getByLabel("报价（元）").fill("1");
        await page.getByLabel("服务方案").fill("改低的价格");
        await next(page);
        await page.getByRole("region", { name: "核对" }).getByText("1.00 元").waitFor();
        await jump(purchase.closes);
        await page.getByRole("button", { name: "确认递交" }).click();
        await page.getByRole("alert").waitFor();
        await shot(page, `suppliers-late-${size}`);
        await play.comes(who.office, purchase.number, "open");
        await enter(page, who.office, `/cases/${purchase.number}`);
        await (await unfold(page, "网上递交的文件")).getByText("912,000.00 元", { exact: true }).waitFor();
        await shot(page, `suppliers-opened-${size}`);
        assert.equal(await overflow(page), 0);
        await page.getByRole("link", { name: "核实供应商" }).click();
        const own = page.getByRole("listitem").filter({ hasText: name });
        await own.getByText("待核实").waitFor();
        await shot(page, `suppliers-known-${size}`);
        await own.getByRole("button", { name: "确认公章、名称和代码相符" }).click();
        await own.getByText("已核实").waitFor();
        assert.equal(await overflow(page), 0);
        await page.goBack();
        await page
          .locator(".actions")
          .getByRole("button", { name: /^办理：/ })
          .click();
        await page.waitForFunction((n) => document.querySelector("#f_bidders_0_name")?.value === n, name);
        await shot(page, `suppliers-opening-${size}`);
      }));
  });
}

describe("公益创投", () => {
  const { office, code } = streets.phone;
  const call = async (login, number, stage, answer, more) =>
    play.answer(login, number, stage, answer, {
      files: [await play.paper(login, "申报书格式.txt")],
      ...(more && { form: { ...(await form(login, number)), ...more } }),
    });
  let number;

  it("files what the communities need, with the weights of the score table proposed", () =>
    at.visit("wide", async (page) => {
      await enter(page, office, "/launch/grant");
      await page.locator("#f_title").fill("社区公益创投");
      await page.getByRole("button", { name: "增加一项" }).first().click();
      await choose(page, page.locator("#f_needs_0_community"), "潮声社区");
      await page.locator("#f_needs_0_field").fill("为老");
      await page.locator("#f_needs_0_text").fill("独居老人没人说话，出门要人扶。");
      await page.locator("#f_budget").fill("100000");
      await page.locator("#f_source").fill("社区公益经费");
      await page.locator("#f_ceiling").fill("100000.01");
      await page.locator("#f_expected").fill("1");
      await page.locator("#f_conditions").fill("在本区开展服务的社会组织。");
      for (const [field, day] of [
        ["#f_from", await later(60)],
        ["#f_until", await later(400)],
      ]) {
        await page.locator(field).fill(day);
        await page.locator(field).press("Enter");
      }
      await page.locator("#f_criteria_4_name").waitFor();
      await page.getByText("超过总预算").first().waitFor();
      await page.locator("#f_ceiling").fill("60000");
      await page.getByText("超过总预算").first().waitFor({ state: "detached" });
      await shot(page, "grants-form");
      await page.getByRole("button", { name: "送审征集方案" }).click();
      await page.waitForURL(/\/cases\/XW-CT/);
      number = decodeURIComponent(page.url().split("/").at(-1));
    }));

  it("takes a proposal whose budget sums", async () => {
    await play.answer("jd02.qiu", number, "approval", "agree");
    await call(office, number, "notice", "publish", { last: await later(20) });
    await at.visit("phone", async (page) => {
      await page.goto(`/gys/login?cg=${encodeURIComponent(number)}`);
      await page.getByLabel("统一社会信用代码").fill(code);
      await page.getByLabel("密码").fill(`Nuanyang-${demoPassword}`);
      await page.getByRole("button", { name: "登录" }).click();
      await page.getByLabel("项目名称").fill("楼道互助");
      await page.getByLabel("申请资助（元）").fill("50,000");
      await page.getByLabel("预算明细").fill("志愿者补贴 30000\n物资 10000");
      await page.getByLabel("项目内容和实施方案").fill("每周两次上门陪聊、陪同出门。");
      await next(page);
      await page.getByText("预算明细合计 40,000.00 元").waitFor();
      await shot(page, "grants-proposal");
      await page.getByLabel("预算明细").fill("志愿者补贴 30000\n物资 20000");
      await next(page);
      await page.getByRole("button", { name: "确认递交" }).click();
      await page.getByText("已收到您的项目申报书").waitFor();
      await shot(page, "grants-receipt");
    });
  });

  it("ranks what was scored, and proposes who gets how much", async () => {
    await jump(`${await later(21)}T00:00:01+08:00`);
    await play.comes(office, number, "screening");
    const { tasks } = await play.ask(office, "GET", `/cases/${number}`);
    const task = tasks.find((t) => t.stage === "screening" && t.my).id;
    const { proposed } = await play.ask(office, "POST", `/tasks/${task}/check`, { form: await form(office, number) });
    const [proposal] = proposed.proposals;
    assert.equal(proposal.title, "楼道互助");
    await call(office, number, "screening", "submit", { proposals: [{ ...proposal, passed: true }] });
    const judges = ["示例-岑评", "示例-卞评", "示例-邵评"].map((name) => ({ name }));
    await call(office, number, "review", "submit", {
      judges,
      sheets: judges.map(({ name }) => ({ expert: name, bidder: proposal.name, marks: "20 25 18 12 8", total: "83" })),
    });
    await at.visit("wide", async (page) => {
      await enter(page, office, `/cases/${number}`);
      await unfold(page, "网上递交的文件");
      await page.getByText("楼道互助：预算明细").waitFor();
      await shot(page, "grants-case");
      await page
        .locator(".actions")
        .getByRole("button", { name: /^办理：/ })
        .click();
      await page.waitForFunction(() => document.querySelector("#f_grants_0_points")?.value === "83.00");
      await shot(page, "grants-selection");
      await page.locator(".act-buttons .ant-btn-primary").click();
      await page.getByText("审定资助名单").first().waitFor();
    });
  });
});

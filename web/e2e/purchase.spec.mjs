// 政府购买服务 in the browser: the need is filed, the offers are opened, every day stands on the page, and a 质疑 holds the signing.
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { choose, enter, overflow, serving, shot } from "./browser.mjs";
import { Play } from "./play.mjs";

let play;
const at = serving(async (url) => {
  play = new Play(url);
});

const day = 24 * 60 * 60_000;
const streets = {
  wide: { office: "jd01.jin", head: "jd01.shao", counsel: "jd01.rong", review: "jd01.ren", community: "槐荫社区" },
  phone: { office: "jd02.wei", head: "jd02.qiu", counsel: "jd02.kuai", review: "jd02.lian", community: "潮声社区" },
};

const now = async () => (await play.ask("ops.bai", "GET", "/clock")).now;
const later = async (days) => new Date(Date.parse(await now()) + days * day).toISOString().slice(0, 10);
const form = async (login, number) => (await play.ask(login, "GET", `/cases/${number}`)).filing.form;

/** Types a date as somebody without a mouse does. */
async function date(page, field, value) {
  await page.locator(field).fill(value);
  await page.locator(field).press("Enter");
}

/** Answers a task with a paper, and with what the form lacks. */
async function completes(login, number, stage, answer, more, opinion) {
  const filled = more && { form: { ...(await form(login, number)), ...more } };
  await play.answer(login, number, stage, answer, { files: [await play.paper(login)], opinion, ...filled });
}

/** The factors beside the price: two on the wide screen, one on the phone. */
const factors = {
  wide: [
    { name: "服务方案", most: 50, standard: "每缺一个方面扣 10 分" },
    { name: "同类业绩", most: 30, standard: "每个项目得 10 分" },
  ],
  phone: [{ name: "服务方案", most: 80, standard: "每缺一个方面扣 10 分" }],
};

/** The signing day is proposed anew each day, and the draft holds only what is typed. */
async function proposesToday(page, login, number) {
  const { tasks, filing } = await play.ask(login, "GET", `/cases/${number}`);
  const task = tasks.find((t) => t.stage === "signed" && t.state === "open").id;
  const code = "52510100MJ0000018W";
  const drafts = async () => {
    const stored = await page.evaluate(() => Object.entries(sessionStorage));
    return stored.filter(([key]) => /^(typed|correction):/.test(key)).map(([, text]) => JSON.parse(text).typed);
  };
  const showsToday = async () => {
    const today = new Date(Date.parse(await now()) + 8 * 3600_000).toISOString().slice(0, 10);
    await page.waitForFunction((text) => document.querySelector("#f_signed_on")?.value.startsWith(text), today);
  };
  const open = async () => {
    await page.goto(`/cases/${number}?act=${task}`);
    await showsToday();
  };

  await enter(page, login, `/cases/${number}`);
  await open();
  assert.deepEqual(await drafts(), []);

  await page.locator("#f_provider_code").fill(code);
  await play.ask("ops.bai", "POST", "/clock/jump", { to: new Date(Date.parse(await now()) + day).toISOString() });
  await showsToday();
  assert.deepEqual(await drafts(), [{ provider_code: code }]);
  await open();
  assert.equal(await page.locator("#f_provider_code").inputValue(), code);

  // An earlier release has stored the proposed day with the typed text.
  const earlier = { ...filing.form, signed_on: await later(-5), contract_no: "手填的编号" };
  await page.evaluate(() => sessionStorage.clear());
  await page.evaluate(
    ([key, text]) => sessionStorage.setItem(key, text),
    [`correction:${task}`, JSON.stringify(earlier)],
  );
  await open();
  assert.equal(await page.locator("#f_contract_no").inputValue(), "手填的编号");
  assert.deepEqual(await drafts(), [{ contract_no: "手填的编号" }]);
}

/** Publishes the notice. */
async function publishes(page, size) {
  await page
    .locator(".actions")
    .getByRole("button", { name: /^办理：/ })
    .click();
  await page.waitForFunction(() => document.querySelector("#f_place")?.value); // it is proposed
  assert.equal(await page.locator(".act .field-errors").count(), 0, "nothing is typed yet");
  assert.equal(await page.locator("#f_ceiling").count(), 0, "what earlier steps have settled is folded");
  await page.locator("#f_place").fill("街道办事处 301 室");
  await page
    .locator(".act input[type=file]")
    .setInputFiles({ name: "磋商文件.txt", mimeType: "text/plain", buffer: Buffer.from("文件") });
  await page.getByText("磋商文件.txt").first().waitFor();
  await shot(page, `purchase-notice-${size}`);
  await page.locator(".act-buttons .ant-btn-primary").click();
  await page.locator(".act").waitFor({ state: "detached" });
}

/** Enters the marks of three members for two suppliers: pasted, or typed with one that is too high at first. */
async function marks(page, size) {
  const cells = page.locator(".eval-marks input");
  if (size === "wide") {
    await cells.nth(11).waitFor();
    await cells.first().evaluate((cell, text) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", text);
      cell.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
    }, "46.2\t30\n43.5\t30\n".repeat(3));
    return;
  }
  await cells.first().fill("81");
  await page.locator(".eval-marks").getByText("最多 80 分").waitFor();
  await cells.first().fill("");
  for (let i = 0; i < 6; i++) {
    await page.keyboard.type(i % 2 ? "73.5" : "76.2");
    await page.keyboard.press("Enter");
  }
}

for (const size of ["wide", "phone"]) {
  describe(size, () => {
    const who = streets[size];
    let number;
    let letter;

    it("files the need of a street", () =>
      at.visit(size, async (page) => {
        await enter(page, who.office, "/launch/purchase");
        await page.locator("#f_title").fill("居家养老服务");
        await page.locator("#f_item").fill("居家养老服务");
        await choose(page, page.locator("#f_nature"), "政府职责范围内、适合由社会力量提供的服务");
        await page.locator("#f_communities").fill(who.community);
        await page.keyboard.press("Enter");
        await page.keyboard.press("Escape");
        await page.locator("#f_need").fill("为 75 岁以上独居老人送餐、助浴。");
        await date(page, "#f_from", await later(150));
        await date(page, "#f_until", await later(600));
        await page.locator("#f_budget").fill("960000");
        await page.locator("#f_budget_line").fill("居家养老服务（2026 年度）");
        await date(page, "#f_start", await later(38));
        await page.getByRole("radio", { name: /^不预留/ }).check();
        await page.locator("#f_kept_why").fill("按政策优先由社会组织承接");
        await page.locator("#f_contact_name").fill("示例-周六");
        await page.locator("#f_contact_phone").fill("010-5550100");
        await page.locator("#f_contact_address").fill("梧桐路 1 号");
        await page.getByText("合同期限超过 12 个月的").first().waitFor();
        await page.locator(".ant-select", { hasText: "竞争性磋商" }).first().waitFor(); // the sum has chosen the way
        await shot(page, `purchase-form-${size}`);
        await page.locator("#f_steady").check(); // then it may be three years
        await page.getByText("合同期限超过 12 个月的").first().waitFor({ state: "detached" });
        assert.equal(await page.locator(".plan li").count(), 3, "the notice, the opening and the signing");
        assert.equal(await page.locator("#f_agency_name, #f_approval").count(), 0, "what few purchases need is folded");
        await page.getByRole("button", { name: "提交采购需求" }).click();
        await page.waitForURL(/\/cases\/XW-CG/);
        number = decodeURIComponent(page.url().split("/").at(-1));
      }));

    it("opens the offers on the page", async () => {
      await play.comes(who.office, number, "need");
      await completes(who.office, number, "need", "submit", {
        survey: (await now()).slice(0, 10),
        asked: ["示例-安康", "示例-暖阳", "示例-邻里"],
        heard: "增加助浴。",
        weight: 20,
        deduction: 10,
        criteria: factors[size],
      });
      await play.answer("czj.bei", number, "funding", "accept");
      await completes(who.counsel, number, "counsel", "agree");
      await completes(who.review, number, "review", "agree", undefined, "两项审查都没有发现问题。");
      await play.ask("ops.bai", "POST", "/clock/jump", {
        to: new Date(Date.parse(await now()) + 30 * day).toISOString(),
      });
      await play.comes(who.office, number, "start");
      await at.visit(size, async (page) => {
        await enter(page, who.office, `/cases/${number}`);
        await publishes(page, size);
      });
      const { open, open_at } = await form(who.office, number);
      await play.ask("ops.bai", "POST", "/clock/jump", { to: `${open}T${open_at}:00+08:00` });
      await play.comes(who.office, number, "open");
      await at.visit(size, async (page) => {
        await enter(page, who.office, `/cases/${number}?tab=days`);
        await page.getByText("对磋商文件提出质疑的截止日").waitFor();
        await shot(page, `purchase-days-${size}`);
        assert.equal(await overflow(page), 0);
        await page
          .locator(".actions")
          .getByRole("button", { name: /^办理：/ })
          .click();
        for (const [i, name] of ["示例-安康", "示例-暖阳"].entries()) {
          await page.locator(".act").getByRole("button", { name: "增加一项" }).last().click();
          await page.locator(`#f_bidders_${i}_name`).fill(name);
          await page.locator(`#f_bidders_${i}_passed`).check();
        }
        await shot(page, `purchase-opening-${size}`);
        await page.locator(".act-buttons .ant-btn-primary").click();
        await page.locator(".act").waitFor({ state: "detached" });
        await page.getByText("登记评审结果，送交评审报告").first().waitFor();
      });
    });

    it("ranks the offers by price and points", () =>
      at.visit(size, async (page) => {
        await enter(page, who.office, `/cases/${number}`);
        await page
          .locator(".actions")
          .getByRole("button", { name: /^办理：/ })
          .click();
        await page.getByLabel("示例-安康的报价").fill("400000"); // nobody types the suppliers again
        await page.getByLabel("示例-暖阳的报价").fill("864000");
        await page.getByLabel("评审人员姓名").fill("示例-岑评、示例-卞评、示例-邵评");
        await page.keyboard.press("Enter");
        for (const i of [0, 1]) {
          await page.getByLabel("抽取的专家").nth(i).check();
        }
        await marks(page, size);
        await page
          .locator(".act input[type=file]")
          .setInputFiles({ name: "评审报告.txt", mimeType: "text/plain", buffer: Buffer.from("报告") });
        await page.getByText("评审报告.txt").first().waitFor();
        await page.getByText("请在评审现场书面说明").first().waitFor(); // less than half of the other offer
        await page.getByLabel("报价过低的说明和审查意见").fill("自有食堂和车辆，成本资料齐全。");
        await page.locator(".eval-first", { hasText: "示例-安康" }).getByText("96.20").waitFor();
        await shot(page, `purchase-evaluation-${size}`);
        await page.locator(".act-buttons .ant-btn-primary").click();
        await page.locator(".act").waitFor({ state: "detached" });
      }));

    it("holds the signing for a challenge", async () => {
      await at.visit(size, async (page) => {
        await enter(page, who.head, `/cases/${number}`);
        await page
          .locator(".actions")
          .getByRole("button", { name: /^办理：/ })
          .click();
        await page.getByRole("heading", { name: "第 1 名：示例-安康，400,000.00 元" }).waitFor(); // the head sees for whom he decides
        await page.getByRole("row", { name: "1 示例-安康 400,000.00 96.20" }).waitFor();
        await shot(page, `purchase-decision-${size}`);
      });
      await play.answer(who.head, number, "decide", "agree");
      await completes(who.office, number, "result", "publish", { awardee: { address: "春晖路 8 号" } });
      await at.visit(size, async (page) => {
        await enter(page, who.office, `/cases/${number}`);
        await page.getByRole("link", { name: "登记质疑" }).click();
        await page.waitForFunction((n) => document.querySelector("#f_purchase")?.value === n, number);
        await page.locator("#f_by").fill("示例-暖阳");
        await date(page, "#f_received", (await now()).slice(0, 10));
        await page.getByRole("radio", { name: "采购结果" }).check();
        await page.locator("#f_points").fill("评分有误，请求复核。");
        await shot(page, `purchase-challenge-${size}`);
        await page.getByRole("button", { name: "登记", exact: true }).click();
        await page.waitForURL(/\/cases\/XW-ZY/);
        letter = decodeURIComponent(page.url().split("/").at(-1));
        await page.getByText("书面答复质疑").first().waitFor();
        await page.getByRole("link", { name: "居家养老服务", exact: true }).click();
        await page.getByText("处理质疑、投诉").first().waitFor();
        await page.getByRole("tab", { name: /^流程/ }).click();
        await page.getByRole("button", { name: "全部日程" }).click();
        await page.getByText(/^采购质疑（.*处理完毕前暂停办理/).waitFor();
        assert.ok((await page.locator(".day-item-held").count()) > 2, "the signing waits, and what follows from it");
        await shot(page, `purchase-held-${size}`);
      });
    });

    const openContract = async (page) => {
      const { contract } = await play.ask(who.office, "GET", `/cases/${number}`);
      await enter(page, who.office, `/contracts/${contract.id}`);
    };

    it("proposes today for the signing once it is answered, whatever day the task was first opened on", async () => {
      await completes(who.head, letter, "answer", "object", undefined, "经复核，评分无误。");
      await play.ask("ops.bai", "POST", "/clock/jump", {
        to: new Date(Date.parse(await now()) + 18 * day).toISOString(),
      });
      await play.comes(who.office, number, "signed");
      if (size === "wide") {
        await at.visit(size, (page) => proposesToday(page, who.office, number), { own: true });
      }
    });

    it("signs, and hands the contract to its book", async () => {
      const { budget, until } = await form(who.office, number);
      assert.equal(budget, 96_000_000);
      const paper = await later(-1);
      await at.visit(size, async (page) => {
        await enter(page, who.office, `/cases/${number}`);
        await page
          .locator(".actions")
          .getByRole("button", { name: /^办理：/ })
          .click();
        await page.locator("#f_parts_0_price").waitFor();
        await date(page, "#f_signed_on", paper);
        // Another day of signing brings the proposed instalments anew.
        await page.waitForFunction((text) => document.querySelector("#f_parts_0_day")?.value.startsWith(text), until);
        await page.locator("#f_provider_code").fill("52510100MJ0000018W");
        await page
          .locator(".act input[type=file]")
          .setInputFiles({ name: "合同.txt", mimeType: "text/plain", buffer: Buffer.from("合同") });
        await page.getByText("合同.txt").first().waitFor();
        await page.locator(".answer", { hasText: "合同已签订" }).click();
        await shot(page, `purchase-signing-${size}`);
        await page.locator(".act-buttons .ant-btn-primary").click();
        await page.locator(".act").waitFor({ state: "detached" });
        const { signed_on, parts } = await form(who.office, number);
        assert.deepEqual([signed_on, parts], [paper, [{ day: until, price: 40_000_000 }]]);
        await openContract(page);
        await page.getByText("合同签订后已自动登记").waitFor();
        await shot(page, `purchase-contract-${size}`);
      });
    });

    if (size === "phone") {
      return; // a contract is ended once, on the wide screen
    }

    it("ends the contract early, in its book and in the case", () =>
      at.visit(size, async (page) => {
        await openContract(page);
        await page.getByRole("button", { name: "解除合同" }).click();
        const dialog = page.getByRole("dialog");
        await dialog.getByLabel("解除事由").click();
        await page.locator(".ant-select-dropdown:visible").getByText("承接单位表明不再履行").click();
        await dialog.getByLabel("事实及所依据的文书").fill("承接单位来函，因停业不再提供服务。");
        await dialog.getByText("结算 0.00 元，已支付 0.00 元").waitFor();
        await shot(page, `contract-termination-${size}`);
        await dialog.getByRole("button", { name: "解除合同" }).click();
        await page.getByText("解除后释放的预算").waitFor();
        await shot(page, `contract-terminated-${size}`);
        await page.getByRole("link", { name: "采购办件" }).click();
        await page
          .locator(".actions")
          .getByRole("button", { name: /^办理：公告合同已解除/ })
          .click();
        await page.getByRole("radio", { name: "公告解除合同" }).check();
        await page.locator(".act textarea").last().fill("供应商停业。");
        await shot(page, `purchase-termination-${size}`);
        await page.locator(".act-buttons").getByRole("button", { name: "公告解除合同" }).click();
        await page
          .getByText(/未履行的部分不再履行。/)
          .first()
          .waitFor();
      }));
  });
}

describe("小额采购", () => {
  const { office, head } = streets.wide;

  it("takes 3,000 yuan from the need to the payment on a phone", () =>
    at.visit("phone", async (page) => {
      const answer = async (name) => {
        assert.equal(await overflow(page), 0);
        await page.locator(".act-buttons").getByRole("button", { name }).click();
        await page.locator(".act").waitFor({ state: "detached" });
      };
      const today = new Date(Date.parse(await now()) + 8 * 3600_000).toISOString().slice(0, 10);
      await enter(page, office, "/launch/small-purchase");
      await page.locator("#f_title").fill("重阳节活动的音响租赁");
      await page.locator("#f_item").fill("活动服务");
      await page.locator("#f_supplier").fill("示例-声远");
      await page.locator("#f_amount").fill("3000");
      await page.locator("#f_budget_line").fill("社区工作经费");
      await date(page, "#f_from", today);
      await page.getByRole("button", { name: "提交审批" }).click();
      await page.waitForURL(/\/cases\/XW-XE/);
      const number = decodeURIComponent(page.url().split("/").at(-1));
      await play.answer(head, number, "approval", "agree");

      await page
        .locator(".actions")
        .getByRole("button", { name: /^办理：.*验收/ })
        .click();
      await page.locator(".answers").waitFor();
      assert.equal(await page.locator(".answers input:checked").count(), 0, "no verdict is preselected");
      await page.locator(".answers").getByText("验收合格", { exact: true }).click();
      await page.getByText("实际金额与批准金额相同").first().waitFor(); // the day and the sum are proposed
      await answer("验收合格");
      await page
        .locator(".actions")
        .getByRole("button", { name: /^办理：付款/ })
        .click();
      await page.getByText("应付示例-声远 3,000.00 元").first().waitFor();
      await page.locator("#f_voucher").fill("记-0031");
      await page.locator("#f_invoice").fill("00731205");
      await page.locator(".answer", { hasText: "已支付，办结" }).click();
      await shot(page, "small-purchase-payment");
      await answer("已支付，办结");

      const paid = await play.ask(office, "GET", `/cases/${number}`);
      const { final, paid_on, voucher } = paid.filing.form;
      assert.deepEqual([paid.case.state, final, paid_on, voucher], ["completed", 300_000, today, "记-0031"]);
    }));
});

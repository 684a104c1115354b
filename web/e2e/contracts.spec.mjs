// A street registers a contract on services, a community says what was done, the street accepts item by item and pays; the auditor reads.
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { both } from "./access.mjs";
import { enter, serving, shot } from "./browser.mjs";
import { Play } from "./play.mjs";

const terms = {
  number: "WTL-2026-08",
  title: "社区居家养老服务",
  item: "居家养老服务",
  communities: ["0101", "0102"],
  channel: "talks",
  provider: { name: "示例-春晖社会工作服务中心", code: "52510100MJ0000018W" },
  price: 91_200_000,
  budget: 96_000_000,
  pay_within: 30,
  bonds: [{ kind: "performance", fen: 4_560_000 }],
};

let contract;
let today;

const at = serving(async (url) => {
  const play = new Play(url);
  const { now } = await play.ask("ops.bai", "GET", "/clock");
  const day = (n) => new Date(Date.parse(now) + 8 * 3600_000 + n * 86400_000).toISOString().slice(0, 10);
  today = day(0);
  contract = await play.ask("jd01.jin", "POST", "/contracts", {
    ...terms,
    signed: day(-20),
    term: { from: day(-20), until: day(300), fixed: false, continuous: false, funded: false, stable: false },
    funds: [{ year: Number(today.slice(0, 4)), fen: 60_000_000, basis: "预算〔2026〕1号" }],
    bonds: [{ ...terms.bonds[0], due: day(330) }],
    milestones: [
      {
        name: "上半年",
        due: day(-1),
        items: [
          { name: "上门照护", standard: "每月 400 人次", fen: 40_000_000 },
          { name: "助浴", standard: "每月 60 人次", fen: 5_600_000 },
        ],
      },
      { name: "下半年", due: day(290), items: [{ name: "上门照护", standard: "每月 400 人次", fen: 45_600_000 }] },
    ],
  });
  await play.ask("jd01.shao", "POST", `/contracts/${contract.id}/entries`, { review: { seq: 1, approved: true } });
});

const stage = (page, name) => page.getByRole("region", { name: new RegExp(`^${name}`) });

describe("政府购买服务合同", () => {
  const visit = (size, name, work) => it(name, () => at.visit(size, work));

  visit("phone", "lets a community say what was done", async (page) => {
    await enter(page, "sq0101.tao", `/contracts/${contract.id}`);
    assert.equal(await page.getByRole("button", { name: "登记支付" }).count(), 0);
    await stage(page, "上半年").getByRole("button", { name: "记录服务" }).click();
    const form = page.getByRole("dialog");
    await form.getByText("槐荫社区").waitFor(); // it is his own
    await form.getByLabel("服务人次").fill("36");
    await form.getByLabel("服务情况").fill("上门照护 36 人次");
    await form.getByLabel("听取意见的服务对象人数").fill("40");
    await form.getByLabel("其中满意人数").fill("37");
    await form.getByLabel("服务对象意见").fill("助浴预约太难");
    await shot(page, "contract-work-phone");
    await form.getByRole("button", { name: "记录服务" }).click();
    await page.getByText("在槐荫社区服务 36 人次").waitFor();
  });

  visit("wide", "accepts item by item, and pays no more than was accepted", async (page) => {
    await enter(page, "jd01.jin", "/contracts");
    await both(page, "contracts");
    await page.getByRole("link", { name: terms.title }).click();
    const first = stage(page, "上半年");
    await first.getByRole("button", { name: "逐项验收" }).click();
    const form = page.getByRole("dialog");
    assert.equal(await form.getByRole("radio", { checked: true }).count(), 0, "no verdict is preselected");
    await form.getByLabel("验收小组成员").fill("示例-金经办、示例-陶主任");
    await form.getByRole("group").first().getByText("合格", { exact: true }).click();
    await form.getByRole("group", { name: "助浴" }).getByText("整改后再验收").click();
    await form.getByRole("group", { name: "助浴" }).getByLabel("原因").fill("只完成六成");
    // What the community has written down is not asked for again.
    assert.equal(await form.getByLabel("参加验收的服务对象（人）").inputValue(), "40");
    assert.equal(await form.getByLabel("其中满意人数").inputValue(), "37");
    await form.getByText("槐荫社区：助浴预约太难").waitFor();
    await both(page, "contract-acceptance");
    await form.getByRole("button", { name: "逐项验收" }).click();
    await first.getByText("待付 400,000.00 元").waitFor();

    await first.getByRole("button", { name: "登记支付" }).click();
    assert.equal(await form.getByLabel("支付金额").inputValue(), "400,000.00");
    await form.getByLabel("支付金额").fill("400000.01");
    await form.getByLabel("支付凭证号").fill("P-1");
    await form.getByRole("button", { name: "登记支付" }).click();
    await form.getByText(/超过节点“上半年”已验收未付的 400,000.00 元.*第五十一条/).waitFor();
    await form.getByLabel("支付金额").fill("400000");
    await form.getByRole("button", { name: "登记支付" }).click();
    await first.getByText("已付 400,000.00 元").waitFor();

    await page.getByRole("button", { name: "登记退还" }).click();
    await form.getByLabel(/因违约扣留/).fill("5600");
    await form.getByLabel(/违约事实/).fill("连续两月少送餐，合同第十一条");
    await both(page, "contract-refund");
    await form.getByRole("button", { name: "登记退还" }).click();
    await page.getByText("因违约扣留 5,600.00 元：连续两月少送餐").waitFor();
    await page.getByText("资金明细", { exact: true }).click();
    await page.getByText("合计", { exact: true }).waitFor();
    await both(page, "contract");
  });

  visit("wide", "shows the auditor everything and lets him change nothing", async (page) => {
    await enter(page, "audit.dou", `/contracts/${contract.id}`);
    await page.getByText("助浴整改（只完成六成）").waitFor();
    for (const name of ["记录服务", "逐项验收", "登记支付", "冲销", "登记退还", "登记补充合同"]) {
      assert.equal(await page.getByRole("button", { name }).count(), 0, name);
    }
    const coming = page.waitForEvent("download");
    await page.getByRole("link", { name: "导出 Excel" }).click();
    assert.match((await coming).suggestedFilename(), /^WTL-2026-08 社区居家养老服务（演练）\.xlsx$/);
    await both(page, "contract-auditor");
  });

  visit("wide", "registers a contract whose milestones stand in a table", async (page) => {
    await enter(page, "jd01.jin", "/contracts/new");
    const fill = (label, text) => page.getByLabel(label, { exact: true }).fill(text);
    const day = async (label, text) => {
      await fill(label, text);
      await page.keyboard.press("Tab");
    };
    await fill("合同编号", "WTL-2026-09");
    await fill("合同名称", "社区助餐服务");
    await fill("采购品目", "助餐服务");
    await page.getByRole("combobox", { name: "采购方式" }).click();
    await page.locator(".ant-select-dropdown:visible").getByText("竞争性磋商").click();
    await fill("承接单位", terms.provider.name);
    await fill("统一社会信用代码", terms.provider.code);
    await page.getByRole("combobox", { name: "服务社区" }).click();
    await page.locator(".ant-select-dropdown:visible").getByText("听雨社区").click();
    await page.keyboard.press("Escape");
    await day("履行开始日期", today);
    await day("履行截止日期", `${Number(today.slice(0, 4)) + 3}-12-31`);
    await fill("采购预算", "10000");
    await fill("该年度预算", "10000");
    await fill("预算批复文件", "预算〔2026〕1号");
    await page.getByLabel("节点表").setInputFiles({
      name: "节点.csv",
      mimeType: "text/csv",
      buffer: Buffer.from(`节点,完成日期,服务内容,金额\n全年,${today},助餐,10000\n`),
    });
    await page.getByText("已读取 1 个节点，合计 10,000.00 元").waitFor();
    await page.getByRole("button", { name: "使用该表格" }).click();
    const submit = page.getByRole("button", { name: "登记合同，金额 10,000.00 元" });
    await submit.click();
    await page.getByText(/超过 36 个月.*第二十四条/).waitFor();
    await both(page, "contract-new");
    await day("履行截止日期", `${today.slice(0, 4)}-12-31`);
    await submit.click();
    await page.getByRole("heading", { name: "社区助餐服务" }).waitFor();
  });

  visit("wide", "takes over what a purchase knows of its contract", async (page) => {
    const known = {
      ...terms,
      number: "",
      provider: { name: terms.provider.name, code: "" },
      case: "XW-CG-2026-001",
      signed: today,
      term: {
        from: today,
        until: `${today.slice(0, 4)}-12-31`,
        fixed: false,
        continuous: false,
        funded: false,
        stable: false,
      },
      pay_within: 0,
      funds: [],
      bonds: [],
      milestones: [{ name: "第 1 期", due: today, items: [{ name: "居家养老服务", fen: 91_200_000 }] }],
    };
    await page.route("**/api/v1/contracts/awaited", (route) =>
      route.fulfill({ json: [{ case: known.case, terms: known }] }),
    );
    await enter(page, "jd01.jin", "/contracts");
    await page.getByRole("region", { name: "已签订、待登记的合同" }).getByText("912,000.00 元").waitFor();
    await page.getByRole("link", { name: "登记该合同" }).click();
    assert.equal(await page.getByLabel("承接单位", { exact: true }).inputValue(), terms.provider.name);
    assert.equal(await page.getByLabel("采购办件编号（选填）").inputValue(), known.case);
    await page.getByRole("button", { name: "登记合同，金额 912,000.00 元" }).waitFor();
    await page.unroute("**/api/v1/contracts/awaited");
  });
});

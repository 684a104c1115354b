// A district in the middle of its work, as «make run» opens it: what deciders see, the pictures, what if, and an administrator alone.
// Every flow is played at 1280 and 390 px.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { describe, it } from "node:test";
import { setTimeout as pause } from "node:timers/promises";
import { seen } from "./access.mjs";
import { artifacts, enter, find, go, program, serving, sizes, told } from "./browser.mjs";
import { pressHead } from "./case.mjs";
import { Play } from "./play.mjs";

let play;
let cases;
const at = serving(
  async (url) => {
    play = new Play(url);
    while ((await (await fetch(`${url}/api/v1/demo/accounts`)).json())[0].busy) {
      await pause(500);
    }
    cases = (await play.ask("audit.dou", "GET", "/cases?limit=200")).items;
  },
  { flags: ["--past"] },
);

const numberOf = (words) => cases.find((c) => c.title.includes(words)).number;
const file = (name, text) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) });

function visit(name, work) {
  for (const size of Object.keys(sizes)) {
    it(`${name} (${size})`, () => at.visit(size, (page) => work(page, size === "wide")));
  }
}

async function type(field, text) {
  await field.fill(text);
  await field.press("Enter");
}

describe("a district at work", () => {
  it("has cases of every procedure, some late and one stuck, and each that runs can be played ahead", async () => {
    assert.equal(cases.length, 60);
    const kindsOf = (all) => new Set(all.map((c) => c.kind));
    // Nobody has ruled on an election of the demonstration.
    const rulings = ["election-complaint", "election-void", "election-postponement"];
    assert.deepEqual(
      new Set([...kindsOf(cases), ...rulings]),
      kindsOf(await play.ask("audit.dou", "GET", "/procedures")),
    );
    assert.match((await play.ask("ops.bai", "GET", "/clock")).now, /^2026-09-07/);
    const kinds = (await play.ask("ops.bai", "GET", "/incidents")).items.map((i) => i.kind);
    assert.equal(kinds.filter((k) => k === "unmanned").length, 1);
    assert.ok(kinds.includes("overdue"));
    for (const c of cases.filter((c) => !c.closed_at)) {
      const { steps } = await play.ask("audit.dou", "POST", `/cases/${c.number}/forecast`, {});
      assert.ok(steps.length > 0, c.number);
    }
  });

  it("has namesakes and somebody with two posts, and no empty page for the handbook's accounts", async () => {
    const accounts = await (await fetch(`${at.url}/api/v1/demo/accounts`)).json();
    const twins = accounts.filter((a) => a.name === "示例-陶槐" && a.unit_name.includes("槐荫社区"));
    assert.equal(twins.length, 2);
    assert.equal((await play.ask("sq0203.tao", "GET", "/session")).posts.length, 2);
    assert.equal((await play.ask("sq0101.tao", "GET", "/session")).posts.length, 2);
    for (const login of ["tjj.sun", "jd01.jin", "sq0101.tao", "ywh0103.wan", "ops.bai"]) {
      const { menu } = await play.ask(login, "GET", "/session");
      for (const page of ["cases", "polls", "elections", "contracts", "notices", "registers"].filter((p) =>
        menu.includes(p),
      )) {
        assert.ok((await play.ask(login, "GET", `/${page}`)).items.length > 0, `${login}: ${page}`);
      }
    }
    const suppliers = (await play.ask("jd01.jin", "GET", "/suppliers")).map((s) => s.name);
    assert.deepEqual(suppliers, ["示例-安康养老"]); // it has sent a question; the other one has only registered
  });

  visit("shows a decider the question, its basis and the objection before he answers", async (page) => {
    await enter(page, "lxh.zhao");
    await page.getByRole("button", { name: "办理：托育需求问卷" }).click();
    await page.getByRole("region", { name: "办理要求" }).waitFor();
    await page.getByText("本环节依据").waitFor();
    const said = page.getByRole("region", { name: "各方意见" });
    const opposed = page.getByRole("region", { name: "不同意见" });
    assert.match(await opposed.locator(".voice").first().innerText(), /灯塔社区[\s\S]*接不下来/);
    assert.match(await said.locator("figcaption").first().innerText(), /5 家\s+不同意 1\s+同意 4/);
    await seen(page, "district-decide");
  });

  visit("draws who has answered and the time of a case, on the screen and on paper", async (page) => {
    const number = numberOf("旧家电");
    await enter(page, "office.qian", `/cases/${numberOf("家庭医生")}`);
    assert.match(await page.locator(".dots figcaption").innerText(), /附条件 1\s+未反馈 4/);
    await seen(page, "district-dots");
    await go(page, `/cases/${number}?tab=deadlines`);
    await page.locator(".time-row", { hasText: "曾暂停" }).locator(".time-pause").waitFor();
    await seen(page, "district-time");
    await pressHead(page, "打印审批表");
    await page.getByRole("checkbox", { name: "附期限表" }).click();
    const paper = page.locator(".doc");
    await paper.getByRole("row", { name: /^审批时限/ }).waitFor();
    assert.equal(await paper.locator("p", { hasText: /^听取\S+：\S+ \d+/ }).count(), 2, "both hearings are summed up");
    await seen(page, "district-print");
  });

  visit("shows where cases stand; a column filters, by keyboard", async (page) => {
    await enter(page, "office.qian", "/cases?kind=admission");
    const column = page.locator(".columns button", { hasText: "超期" }).first();
    const n = Number((await column.innerText()).match(/(\d+) 件/)[1]);
    await column.press("Enter");
    await page.waitForFunction((rows) => document.querySelectorAll(".case-table tbody tr").length === rows, n);
    await seen(page, "district-standing");
  });

  visit("says what follows when one body answers on the 20th, and changes nothing", async (page) => {
    const number = numberOf("人口变动");
    const head = async () => (await play.ask("audit.dou", "GET", `/cases/${number}`)).head;
    const before = await head();
    await enter(page, "tjj.sun", `/cases/${number}?tab=forecast`);
    for (const body of ["区财政局", "准入联席会议"]) {
      await find(page, page.getByRole("combobox", { name: "办理单位" }), body);
      await type(page.getByLabel("办理日期"), "2026-10-20");
      await page.getByText(`已假设：${body}`).waitFor();
    }
    await page
      .getByRole("status")
      .getByText(/按以上假设.*个环节超期/)
      .waitFor();

    // The joint review ends without its late member. The meeting is waited for, and delays what follows.
    const step = (title) => page.locator(".forecast-steps li", { hasText: title }).innerText();
    assert.match(await step("评估会审"), /9月11日[\s\S]*到期后记为未反馈/);
    assert.match(await step("公布与下达"), /10月27日[\s\S]*晚 \d+ 天/);
    await seen(page, "district-forecast");
    assert.deepEqual(await head(), before);
  });

  visit("leads from a register's row and from an indicator to the cases behind them", async (page) => {
    await enter(page, "sq0101.tao", "/registers");
    await page.getByRole("tab", { name: /需求清单/ }).click();
    await seen(page, "district-register");
    await page.getByRole("button", { name: "为独居老人每月义诊" }).click();
    const drawer = page.getByRole("dialog");
    await drawer.getByText(numberOf("每月义诊")).waitFor();
    await drawer.getByText("待对接").first().waitFor();
    await seen(page, "district-register-row");

    await go(page, "/indicators");
    const figure = page.getByRole("button", { name: /报事.*按期.*查看来源/ });
    await figure.waitFor();
    await seen(page, "district-indicators");
    await figure.click();
    await drawer.getByText(numberOf("5 号楼北侧")).first().waitFor();
    await seen(page, "district-indicator-sources");
  });

  visit("offers in the form what an earlier case said and the days off, and plays it ahead", async (page) => {
    await enter(page, "tjj.sun", "/launch/admission");
    await page.locator("#f_title").fill("2027 年劳动力抽样调查入户引导");
    await page.locator("#f_need").fill("今年样本加倍");
    await page.getByRole("region", { name: "历史填写内容" }).getByText(numberOf("劳动力")).waitFor();
    await seen(page, "district-earlier");
    await page.getByRole("button", { name: /^填入 \d+ 个空白项/ }).click();
    assert.match(await page.locator("#f_content").inputValue(), /带路/);
    assert.equal(await page.locator("#f_need").inputValue(), "今年样本加倍");

    await page.locator("#f_start").click();
    await page.locator('[title="2026-10-05"] [data-off="true"]').waitFor();
    await page.locator('[title="2026-10-10"] [data-off="false"]').waitFor();
    await page.keyboard.type("2026-10-01");
    await page.keyboard.press("Enter");
    await page.locator(".finding", { hasText: "不足 30 个工作日" }).waitFor();
    await type(page.locator("#f_start"), "2026-10-23");
    await type(page.locator("#f_end"), "2026-11-20");
    await page.getByRole("button", { name: /^推算办结日期/ }).click();
    await page.getByText("11月27日（周五）办结。").waitFor();
    await seen(page, "district-form-forecast");
  });

  visit("lets an administrator bring a community with its people from a table", async (page, wide) => {
    const [name, code] = wide ? ["银杏", "0104"] : ["香樟", "0105"];
    const table = `单位,单位代码,单位层级,上级单位,姓名,账号,岗位\n${name}社区,${code},社区,梧桐里街道,示例-林${name},sq${code}.lin,居委会主任\n`;
    await enter(page, "admin.shui", "/admin/staff");
    await page.getByLabel("人员表文件").setInputFiles(file("人员.csv", table));
    await page.getByText("将增加 1 个单位、1 个账号、1 个岗位。").waitFor();
    await seen(page, "district-staff");
    await page.getByRole("button", { name: "确认导入" }).click();
    const password = await page.locator(".staff code").innerText();
    const saved = page.waitForEvent("download");
    await page.getByRole("link", { name: "下载初始密码" }).click();
    assert.ok(readFileSync(await (await saved).path(), "utf8").includes(`sq${code}.lin　初始密码 ${password}`));
    await seen(page, "district-staff-done");
  });

  visit("lets him hand over what somebody has left behind, and the successor decides it", async (page, wide) => {
    const [leaves, successor, name, matter] = wide
      ? ["office.gu", "office.xu", "徐明", "社区菜场价格牌更换"]
      : ["sq0103.qi", "sq0103.cheng", "示例-程", "家庭医生义诊日"];
    await enter(page, "admin.shui", `/admin/users?text=${leaves}`);
    await page
      .locator("main")
      .getByRole("button", { name: /^示例-/ })
      .click();
    await page.getByRole("button", { name: "交接工作…" }).click();
    await find(page, page.getByLabel("接任人"), name);
    await page.locator("#handover-reason").fill("调往市里。");
    await seen(page, "district-handover");
    await page.getByRole("button", { name: "全部交接" }).click();
    await page.getByText(/已移交 1 个岗位/).waitFor();
    await enter(page, successor);
    await page.getByRole("button", { name: `办理：${matter}` }).click();
    if (wide) {
      await page.getByText("工作交接：调往市里。").waitFor(); // it was given to a person, not to a post
    }
    await page.locator(".answer").first().click();
    await page.keyboard.press("Control+Enter");
    await told(page, "已办理");
  });

  visit("tells him what a new rule pack changes, and for whom not", async (page) => {
    const { pack } = await play.ask("admin.shui", "GET", "/procedures/admission");
    const next = JSON.parse(readFileSync(new URL(`../../rules/data/${pack}.json`, import.meta.url), "utf8"));
    Object.values(next.figures).find((f) => f.value === 15).value = 10;
    await enter(page, "admin.shui", "/admin/rules");
    await page.getByLabel("规则配置文件").setInputFiles(file("pack.json", JSON.stringify(next, null, 2)));
    await page.getByText("15 个工作日 → 10 个工作日").waitFor();
    await page.getByText(/托育需求问卷.*仍为 15 个工作日/).waitFor();
    await page
      .getByText(/请写明.*依据的本地文件和文号/)
      .first()
      .waitFor();
    await seen(page, "district-rules");
    await page.getByRole("button", { name: "放弃修改" }).click();
  });

  visit("lets a case leave as an archive that holds without its names", async (page, wide) => {
    const gongzhi = (...args) => execFileSync(program, args, { encoding: "utf8" });
    await enter(page, "audit.dou", `/cases/${numberOf("劳动力")}?tab=archive`);
    const button = page.getByRole("button", { name: "导出档案" });
    if (!wide) {
      await page.getByLabel("涂黑姓名").check();
      await page.locator("#black-words").fill("槐荫、查无此人");
      await button.click();
      await page.getByText("未找到「查无此人」").waitFor();
      await page.locator("#black-words").fill("槐荫");
    }
    const saved = page.waitForEvent("download");
    await button.click();
    let path = await (await saved).path();
    const key = await page.getByRole("status").locator("code").innerText();
    await seen(page, "district-archive");
    if (wide) {
      assert.match(gongzhi("verify", "archive", path, "--key", key), /涂黑 0 个字，抽走 0 份/);
      assert.ok(readFileSync(path).includes(".docx"), "the approval form is not in the archive");
      gongzhi("black-out", path, `${path}.zip`, "示例-");
      path += ".zip";
    } else {
      assert.throws(() => gongzhi("black-out", path, `${path}.zip`, "示例-"), /未找到「示例-」/, "a name is left");
    }
    // Nothing can be blacked out in the attachment, nor in the Word files of the approval form, the reply and two assignments.
    assert.match(gongzhi("verify", "archive", path, "--key", key), /涂黑 \d{3,} 个字，抽走 5 份/);
    assert.ok(!readFileSync(path).includes(".docx"), "a Word file is left");
  });

  visit("blacks out who has acted only in a linked case", async (page) => {
    await enter(page, "audit.dou");
    const saved = `${artifacts}linked.zip`;
    const answer = await page.request.post("/api/v1/cases/XW-CG-2026-002/archive.zip", { data: { black_out: true } });
    writeFileSync(saved, await answer.body());
    assert.throws(
      () => execFileSync(program, ["black-out", saved, saved, "邵街"], { stdio: "pipe" }),
      /未找到「邵街」/,
    );
  });

  visit("says how long a roll is kept, and lets the auditor hold it", async (page, wide) => {
    await enter(page, "audit.dou", `/polls/${numberOf(wide ? "雨污分流" : "充电棚")}?tab=roll`);
    await page.getByText(wide ? /^联系电话：保存至/ : "联系电话：办结后保存 1 年。").waitFor();
    await page.getByRole("button", { name: "暂缓删除…" }).click();
    await page.locator("#retention-why").fill("业主起诉，尚未判决。");
    await page.getByRole("button", { name: "暂缓删除", exact: true }).click();
    await page.getByRole("button", { name: "取消暂缓…" }).waitFor();
    await seen(page, "district-retention");
  });
});

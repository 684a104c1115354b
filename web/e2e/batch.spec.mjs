// Many cases that stand still for one reason are dealt with at once: what would happen to each is read first, then it is done, and
// each has its result.
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { both } from "./access.mjs";
import { enter, go, serving } from "./browser.mjs";
import { opsRow, recorded } from "./case.mjs";
import { Play, soon } from "./play.mjs";

let play;
const late = [];

const at = serving(async (url) => {
  play = new Play(url);
  for (let n = 1; n <= 8; n++) {
    late.push(await play.file({ title: `协助秋季网点摸底之 ${n}` }));
  }
  const { deadlines } = await play.ask("ops.bai", "GET", `/cases/${late[0]}`);
  const due = Math.max(...deadlines.map((d) => Date.parse(d.deadline.due)));
  await play.ask("ops.bai", "POST", "/clock/jump", { to: new Date(due + 60_000).toISOString() });
  await play.ask("ops.bai", "POST", "/incidents/sweep", {});
});

/** Applications that wait for their formal review. */
async function fileMany(n, title) {
  const numbers = [];
  while (numbers.length < n) {
    const some = Array.from(
      { length: Math.min(10, n - numbers.length) },
      (_, i) => `${title}之 ${numbers.length + i + 1}`,
    );
    numbers.push(...(await Promise.all(some.map((t) => play.file({ title: t })))));
  }
  return numbers;
}

/** Shows the cases of one result. */
async function only(page, words) {
  await page.getByRole("combobox", { name: "按结果筛选" }).click();
  await page.locator(".ant-select-dropdown:visible").getByText(words).click();
  await page.locator(".ant-select-dropdown:visible").waitFor({ state: "hidden" });
}

const newestBatch = async () => (await play.ask("ops.bai", "GET", "/batches?limit=1")).items[0].id;
const line = (page, number) => page.locator(".batch-item", { has: page.getByTitle(number) });

describe("批量处置", () => {
  const visit = (name, work) => it(name, () => at.visit("wide", work));

  visit("says from the list what would happen to each, does it, and gives each its result", async (page) => {
    await enter(page, "ops.bai", "/ops");
    await page.getByRole("checkbox", { name: "全选" }).check();
    await both(page, "ops-ticked");
    await page.getByRole("toolbar").getByRole("button", { name: "催办" }).click();
    await page.locator("#batch-reason").fill("");
    await page.getByRole("button", { name: "预览" }).click();
    await page.locator(".ant-alert", { hasText: "请填写" }).waitFor();
    await page.locator("#batch-reason").fill("月底前要办结，请抓紧。");
    await both(page, "batch-new");
    await page.getByRole("button", { name: "预览" }).click();
    await page.getByText("共 8 项，拟处置 8 项。尚未执行任何操作。").waitFor();
    await line(page, late[0])
      .getByText(/催办：「形式审查」，现由.+办理。/)
      .waitFor();
    await both(page, "batch-draft");
    // One is accepted in the meantime: it does not wait there any more when its turn comes.
    await play.answer("office.qian", late[7], "formal-review", "accept", { opinion: "材料齐全，予以受理。" });

    await page.getByRole("button", { name: "确认催办 8 项" }).click();
    await page.getByText("共 8 项，已办 7 项，跳过 1 项").waitFor({ timeout: 60_000 });
    await page.locator(".tag", { hasText: "执行完毕" }).waitFor();
    await line(page, late[0]).getByText("已催办。").waitFor();
    await both(page, "batch-done");
    await only(page, "跳过 1 项");
    await line(page, late[0]).waitFor({ state: "detached" });
    await line(page, late[7]).getByText("跳过").waitFor();
    assert.equal(await page.locator(".batch-item").count(), 1);
    await page.keyboard.press("Escape");
    await opsRow(page, late[0])
      .getByText(/^今天 [\d:]+ 催办$/)
      .waitFor();
    await opsRow(page, late[7]).waitFor({ state: "detached" });
    await page.getByText("未处置 0").waitFor();
    // It is in the record of each, in the name of whoever ran it.
    await go(page, `/cases/${late[0]}`);
    await recorded(page, "月底前要办结", { routine: true });
    const events = await play.ask("ops.bai", "GET", `/cases/${late[0]}/events?limit=200`);
    assert.deepEqual(
      events.filter((e) => e.type === "task.urged").map((e) => e.actor.user),
      ["ops.bai"],
    );
  });

  visit("is stopped and resumed by hand while it runs, and each case has its own result", async (page) => {
    const many = 120; // it runs for some seconds
    await fileMany(many, "停得住的一件");
    await enter(page, "ops.bai", "/cases?text=停得住");
    await page.getByRole("button", { name: "批量处置…" }).click();
    await page.getByRole("radio", { name: /^催办/ }).check();
    await page.locator("#batch-reason").fill("系统停机两日，提醒各家抓紧。");
    await page.getByRole("button", { name: "预览" }).click();
    await page.getByText(`共 ${many} 项，拟处置 ${many} 项。`).waitFor();
    await page.getByRole("button", { name: `确认催办 ${many} 项` }).click();
    await page.getByRole("button", { name: "停止", exact: true }).click();
    await page.locator(".tag", { hasText: "已停止" }).waitFor();

    const number = await newestBatch();
    await go(page, `/ops/batches/${number}`);
    const counted = async () => (await play.ask("ops.bai", "GET", `/batches/${number}`)).counts;
    await page.getByRole("button", { name: "继续执行" }).waitFor();
    // The case whose turn it was comes to its end, perhaps after this look, and the page says so by itself.
    const { planned, done } = await counted();
    assert.ok(planned > 0 && done + planned === many, `it was over before it was stopped: ${done} done`);
    const shown = async () => {
      const now = await counted();
      const counts = [`共 ${many} 项`, `拟处置 ${now.planned} 项`, ...(now.done > 0 ? [`已办 ${now.done} 项`] : [])];
      return page.getByText(counts.join("，")).isVisible();
    };
    assert.ok(await soon(shown, 30_000), "the page does not say where it stands");
    await only(page, "拟处置");
    await page
      .locator(".batch-item")
      .first()
      .getByText(/催办：「形式审查」，现由.+办理。/)
      .waitFor();
    await both(page, "batch-stopped");
    const later = await counted();
    assert.ok(later.done <= done + 1 && later.done + later.planned === many, "it does not stand still");

    await page.getByRole("button", { name: "继续执行" }).focus();
    await page.keyboard.press("Enter");
    await page.getByText(`共 ${many} 项，已办 ${many} 项`).waitFor({ timeout: 60_000 });
    await page.getByText("暂无此类结果的办件").waitFor();
    await only(page, `已办 ${many} 项`);
    await page.getByRole("button", { name: "加载更多" }).click();
    await page
      .locator(".batch-item")
      .nth(many - 1)
      .waitFor();
    assert.equal(await page.locator(".batch-item", { hasText: "已催办。" }).count(), many);
    await page.getByRole("button", { name: /^处置记录/ }).click();
    for (const what of ["停止", "继续执行", "执行完毕：全部办件均已有处置结果。"]) {
      await page.locator(".incident-history", { hasText: what }).waitFor();
    }
  });

  visit("sends again what one wrong number kept from arriving", async (page) => {
    const texts = { channels: ["sms"], phone: "13800000000", quiet: false, from: "21:00", to: "08:00", digest: false };
    await play.ask("wjj.wu", "PUT", "/me/notify", texts);
    const numbers = await fileMany(3, "短信没有送达");
    const fault = (on, number) => play.ask("ops.bai", "PUT", "/demo/faults/delivery", { on, case: number });
    for (const number of numbers) {
      await fault(true, number);
      const copy = { action: "copy", target: { unit: "XW-WJJ", user: "wjj.wu" } };
      await play.ask("tjj.sun", "POST", `/cases/${number}/actions`, copy);
    }
    await enter(page, "ops.bai", "/ops?kind=undelivered");
    const failed = async () => {
      const all = await Promise.all(numbers.map((n) => play.ask("ops.bai", "GET", `/cases/${n}/deliveries?limit=200`)));
      return all.every(({ items }) => items.some((d) => d.state === "failed"));
    };
    assert.ok(await soon(failed, 60_000), "nothing has failed");
    await page.getByRole("button", { name: "立即检测" }).click();
    await opsRow(page, "号码是空号").nth(2).waitFor();
    await page.getByRole("checkbox", { name: "全选" }).check();
    await page.getByRole("toolbar").getByRole("button", { name: "重新发送" }).click();
    await page.locator("#batch-reason").fill("短信平台已恢复。");
    await page.getByRole("button", { name: "预览" }).click();
    await page.getByText("共 3 项，拟处置 3 项。尚未执行任何操作。").waitFor();
    await line(page, numbers[0]).getByText("重新发送：未送达的通知 1 条。").waitFor();
    await both(page, "batch-redeliver");
    for (const number of numbers) {
      await fault(false, number);
    }
    await page.getByRole("button", { name: "确认重新发送 3 项" }).click();
    await page.getByText("已重新发送 3 项").waitFor({ timeout: 60_000 });
  });

  visit("waits for a second person before what cannot be undone; who only watches presses nothing", async (page) => {
    await enter(page, "ops.bai", "/cases?text=网点摸底之 1");
    await page.getByRole("button", { name: "批量处置…" }).click();
    await page.getByRole("radio", { name: /^终止办件/ }).check();
    await page.locator("#batch-reason").fill("区划调整，事项取消。");
    await page.getByRole("button", { name: "预览" }).click();
    await page.getByText("尚未执行任何操作").waitFor();
    await page.getByText("须经另一名").waitFor();
    assert.equal(await page.getByRole("button", { name: /^确认/ }).count(), 0);
    const address = `/ops/batches/${await newestBatch()}`;

    await enter(page, "audit.dou", "/ops");
    await page.getByRole("button", { name: "更多", exact: true }).click();
    await page.getByRole("menuitem", { name: "批量处置记录" }).click();
    await page.getByRole("row", { name: /终止办件.*待复核/ }).waitFor();
    await both(page, "batches");
    await page.getByRole("link", { name: "终止办件 1 项" }).click();
    await page.locator(".batch-item").first().waitFor();
    assert.equal(await page.getByRole("button", { name: /确认|执行|停止|复核(?!人身份)/ }).count(), 0);

    await enter(page, "dc.hua", address);
    await page.locator("#batch-second").fill("文件已核对。");
    await both(page, "batch-second");
    await page.getByRole("button", { name: "复核同意" }).click();
    await page.getByText("复核同意：文件已核对").waitFor();

    await enter(page, "ops.bai", address);
    await page.getByRole("button", { name: "确认终止办件 1 项" }).click();
    await page.getByText("共 1 项，已办 1 项").waitFor({ timeout: 60_000 });
    const { case: ended } = await play.ask("ops.bai", "GET", `/cases/${late[0]}`);
    assert.equal(ended.state, "terminated");
  });
});

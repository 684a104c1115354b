// 我要报事 on a phone: a resident reports without an account, the levels handle it, and he follows it with his code.
import assert from "node:assert/strict";
import { it } from "node:test";
import { fitForAll, seen, spoken } from "./access.mjs";
import { enter, overflow, serving, shot, sizes, told, setTextSize } from "./browser.mjs";
import { Play } from "./play.mjs";

let play;
const at = serving(async (url) => {
  play = new Play(url);
});

// What a phone keeps is part of the story: each resident has his own.
const visit = (work) => at.visit("phone", work, { own: true });
const phone = "13900001234";
const filing = "**/api/v1/public/cases";
const button = (page, name) => page.getByRole("button", { name, exact: true });
const first = (page) => page.getByRole("region", { name: "请选择事项" }).getByRole("button").first();
const arrive = (page, name) => page.locator("h1:focus", { hasText: name }).waitFor();
const cases = async (text) => (await play.ask("cy.ye", "GET", `/cases?text=${encodeURIComponent(text)}`)).items;

async function usable(page, name) {
  await fitForAll(page);
  await shot(page, `report-${name}`);
}

/** A wide picture whose left half is red and whose right half is transparent. */
async function drawn(page, type) {
  const url = await page.evaluate((as) => {
    const canvas = Object.assign(document.createElement("canvas"), { width: 2000, height: 1000 });
    Object.assign(canvas.getContext("2d"), { fillStyle: "#f00" }).fillRect(0, 0, 1000, 1000);
    return canvas.toDataURL(as);
  }, type);
  return { name: "IMG_0001", mimeType: type, buffer: Buffer.from(url.split(",")[1], "base64") };
}

/** The same from a camera that was held upright: its Exif says that the left is the top. */
async function photograph(page) {
  const { buffer, ...file } = await drawn(page, "image/jpeg");
  const exif = Buffer.from("ffe100224578696600004d4d002a00000008000101120003000000010006000000000000", "hex");
  return { ...file, buffer: Buffer.concat([buffer.subarray(0, 2), exif, buffer.subarray(2)]) };
}

/** The size of a picture on the screen, and the colour of its upper right corner. */
const looks = (image) =>
  image.evaluate(async (e) => {
    await e.decode();
    const pen = document.createElement("canvas").getContext("2d");
    pen.drawImage(e, 10 - e.naturalWidth, 0);
    const colour = [...pen.getImageData(0, 0, 1, 1).data.slice(0, 3)].map((n) => (n > 127 ? "f" : "0")).join("");
    return `${e.naturalWidth}×${e.naturalHeight} #${colour}`;
  });

async function openTask(page, login, title) {
  await enter(page, login);
  await page.getByRole("button", { name: `办理：${title}` }).click();
  await page.locator(".answer").first().waitFor();
  return page.locator(".act");
}

async function decide(page, answer, opinion) {
  await page.locator(".answer", { hasText: answer }).click();
  await page.locator("#opinion").fill(opinion);
  await page.keyboard.press("Control+Enter");
  await told(page, "已办理");
}

it("is reported with a picture, handed up, solved, and judged by the resident", () =>
  visit(async (page) => {
    const title = "路灯、楼道灯不亮：3 号楼门口";
    await page.goto("/bs?kind=xw-report&community=0101");
    assert.equal(await page.getByRole("link", { name: "119 火警" }).getAttribute("href"), "tel:119");
    await button(page, "开始填写").click();
    await button(page, "提交").click();
    await page.getByRole("alert").getByText("请选择「问题类别」。").waitFor();
    assert.ok(await page.getByLabel("梧桐里街道 槐荫社区").isChecked(), "the notice board has named the community");

    // Who complains is not asked whether his telephone may be passed on.
    await page.getByLabel("联系电话").fill("问我女儿");
    await page.getByLabel("投诉单位或工作人员").check();
    assert.equal(await page.getByRole("checkbox").count(), 0);
    await page.getByLabel("路灯、楼道灯不亮").check();
    await page.getByRole("checkbox", { name: "同意将电话告知办理人员" }).waitFor();
    await page.getByLabel("问题描述").fill("路灯不亮三天了，晚上看不见台阶。");
    await page.getByLabel("具体位置").fill("3 号楼门口");

    const picture = (n) => page.getByRole("img", { name: `第 ${n} 张照片` });
    await page.getByLabel("从相册选择").setInputFiles(await drawn(page, "image/png"));
    assert.equal(await looks(picture(1)), "1600×800 #fff");
    await page.getByLabel("拍照").setInputFiles(await photograph(page));
    assert.equal(await looks(picture(2)), "800×1600 #f00");
    await button(page, "删除第 1 张照片").click();

    // What the server refuses stands at its field, and a reload loses nothing.
    await button(page, "提交").click();
    await page.locator("input[type=tel]:focus").waitFor();
    assert.match((await spoken(page, "input[type=tel]")).description, /格式有误，请填写 11 位手机号/);
    await usable(page, "form");
    await page.getByLabel("联系电话").fill(phone);
    await page.reload();
    assert.equal(await looks(picture(1)), "800×1600 #f00");
    await button(page, "提交").click();
    await arrive(page, "您反映的问题已收到");
    const code = await page.locator(".r-tracker").innerText();
    assert.match(code, /^\d{4} \d{4} \d{4} \d{4}$/);
    await button(page, "复制查询链接").click();
    const link = await page.getByRole("link", { name: /\/bs#/ }).innerText();
    assert.equal(link, `${at.url}/bs#${code.replaceAll(" ", "")}`);
    await usable(page, "receipt");
    assert.ok(!(await page.evaluate(() => JSON.stringify(localStorage))).includes(phone), "the draft stays behind");

    await page.goto("about:blank");
    const grid = await openTask(page, "wg0101.gu", title);
    await grid.getByText("晚上看不见台阶").waitFor();
    const attached = await grid.getByRole("link", { name: /照片1/ }).getAttribute("href");
    assert.equal((await page.request.get(attached)).headers()["content-type"], "image/jpeg");
    await seen(page, "report-grid");
    const [{ number }] = await cases("3 号楼门口");
    assert.ok(!(await page.locator("body").innerText()).includes(phone), "the grid worker sees the telephone");
    assert.ok(!JSON.stringify(await play.ask("wg0101.gu", "GET", `/cases/${number}`)).includes(phone));
    await decide(page, "上报社区", "灯杆太高，物业又不肯出人。");
    await openTask(page, "sq0101.tao", title);
    await decide(page, "已办好", "已经换了灯泡，今晚就亮。");
    await enter(page, "cy.ye", `/cases/${number}?tab=materials`);
    await page.getByText(phone).first().waitFor();

    // He reads the reply, but neither what officials write to each other nor their names.
    await page.goto("/bs");
    const mine = page.getByRole("region", { name: "我的报事记录" });
    assert.match(await first(page).innerText(), /我要报事/);
    await usable(page, "home");
    await mine.getByRole("button", { name: title }).click();
    await page.locator(".r-state").getByText("已经换了灯泡").waitFor();
    const steps = await page.getByRole("region", { name: "办理记录" }).innerText();
    assert.match(steps, /已办好.*上报社区.*您已提交本事项/s);
    assert.doesNotMatch(steps, /灯杆太高|示例-/);
    await page.getByLabel("还没有解决").check();
    await page.getByLabel("目前情况").fill("亮了一晚上，又不亮了。");
    await usable(page, "asked");
    await setTextSize(page, "30px");
    await page.setViewportSize({ width: 320, height: 568 });
    assert.ok((await overflow(page)) <= 0, "it is wider than the smallest phone");
    await setTextSize(page, "18px");
    await page.setViewportSize(sizes.phone);
    await button(page, "提交答复").click();
    await page.getByText("您答复：还没有解决").waitFor();
    await page.locator(".r-state").getByText("派单至承办单位").waitFor();
    await usable(page, "again");

    // The phone forgets it; the code finds it again however it is typed, and so does the link.
    await button(page, "从本机删除").click();
    await button(page, "删除查询码").click();
    await button(page, "凭查询码查看进展").waitFor();
    assert.equal(await mine.count(), 0);
    await button(page, "凭查询码查看进展").click();
    await page.getByLabel("查询码").fill("0000 0000 0000 0000");
    await button(page, "查看进展").click();
    await page.getByRole("alert").getByText("未找到该查询码").waitFor();
    await usable(page, "code");
    await page.getByLabel("查询码").fill(code.replace(/\d/g, (d) => "０１２３４５６７８９"[d]).replace(" ", "－"));
    await button(page, "查看进展").click();
    await page.getByText(number).waitFor();
    await button(page, "返回首页").click();
    await page.goto(link);
    await page.getByText(number).waitFor();
  }));

it("is filed once when the answer is lost, even if the resident changes it before he sends it again", () =>
  visit(async (page) => {
    await page.goto("/bs");
    await first(page).click();
    await page.getByLabel("垃圾、卫生").check();
    await page.getByLabel("问题描述").fill("垃圾桶满了。");
    await page.getByLabel("灯塔社区").check();
    await page.getByLabel("具体位置").fill("南门东侧");
    await page.route(filing, async (route) => {
      await route.fetch();
      await route.abort();
    });
    await button(page, "提交").click();
    await page.getByRole("alert").getByText("网络异常").waitFor();
    await page.unroute(filing);

    await page.reload();
    await page.getByRole("alert").getByText("不会重复登记").waitFor();
    await page.getByLabel("具体位置").fill("南门西侧");
    await button(page, "提交").click();
    await page.getByRole("alert").getByText("您此前已提交成功").waitFor();
    await button(page, "查看进展").click();
    await page.getByText("垃圾、卫生：南门东侧").waitFor();
    assert.equal((await cases("南门")).length, 1);
  }));

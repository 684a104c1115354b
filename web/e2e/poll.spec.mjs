// A whole vote on the pages: the roll, the letters, the three ways to vote, the count, the result, and the check of a receipt.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { describe, it } from "node:test";
import { enter, overflow, serving, shot, sizes, told, setTextSize } from "./browser.mjs";
import { readPdf } from "./pdf.mjs";
import { organiser, photo, roll, Vote, witness } from "./vote.mjs";

const at = serving();

async function choose(page, button, file) {
  const waiting = page.waitForEvent("filechooser");
  await button.click();
  await (await waiting).setFiles(file);
}

/** The board of a vote. Its own heading is waited for: what enter waits for may be a page that is being left. */
async function board(page, login, vote, tab = "") {
  await enter(page, login, `/polls/${vote.number}${tab ? `?tab=${tab}` : ""}`);
  await page.getByRole("heading", { level: 1, name: "外墙与屋面改造" }).waitFor();
}

/** Enters one paper ballot by keyboard alone: number, Enter, the key of the choice, Enter. */
async function paper(page, no, key, words) {
  await page.getByRole("region", { name: "录入纸质票" }).getByLabel("票号", { exact: true }).focus();
  await page.keyboard.type(no);
  await page.keyboard.press("Enter");
  await page.keyboard.press(key);
  await page.keyboard.press("Enter");
  await page.locator(".said", { hasText: words }).waitFor();
}

/** The name of an account of the demonstration. */
async function nameOf(page, login) {
  const accounts = await page.evaluate(() => fetch("/api/v1/demo/accounts").then((r) => r.json()));
  return accounts.find((a) => a.login === login).name;
}

/** Votes on the residents' page and returns the number of the receipt. */
async function byCode(page, code, words) {
  await page.goto(`/v#${code}`);
  await page.getByRole("button", { name: words, exact: true }).click();
  await page.getByRole("button", { name: `确认${words}，提交` }).click();
  await page.getByRole("heading", { name: "您的票已收到" }).waitFor();
  return (await page.locator(".r-tracker").innerText()).replaceAll("-", "");
}

for (const size of ["wide", "phone"]) {
  const on = (work) => at.visit(size, work);

  describe(`a vote of owners (${size})`, { concurrency: 1 }, () => {
    // Each step stands on the one before: after a failure the rest only says so.
    let broken = "";
    const step = (name, work) =>
      it(name, async () => {
        assert.equal(broken, "", "an earlier step failed");
        broken = name;
        await work();
        broken = "";
      });
    let vote;
    let codes = [];
    let tracker;

    step("takes its roll from a file, once somebody has seen what is wrong with it", async () => {
      vote = new Vote(at.url);
      await vote.propose();
      await on(async (page) => {
        await enter(page, organiser, `/cases/${vote.number}`);
        await page.getByRole("link", { name: "表决看板" }).click();
        await page.getByText("暂无清册，导入清册并公示后方可表决。").waitFor();
        await page.getByRole("tab", { name: "清册" }).click();
        await choose(page, page.getByRole("button", { name: "选择文件核对" }), roll({ spoilt: true }));
        await page.getByText("有 1 行无法导入").waitFor();
        await page.locator(".import-marked", { hasText: "八十" }).waitFor();
        await shot(page, `roll-${size}`);
        assert.ok(
          await page.getByRole("button", { name: /^确认导入/ }).isDisabled(),
          "bad lines can be imported unseen",
        );
        assert.equal((await vote.ask(organiser, "GET", `/polls/${vote.number}/roll`)).versions.length, 0);

        await page.locator(".import-marked button").click();
        await page.keyboard.type("80");
        await page.keyboard.press("Enter");
        await page.getByText("可用 15 行，合计 15 票，1,200.00 平方米").waitFor();
        await page.getByRole("button", { name: "确认导入 15 行" }).click();
        await told(page, "已导入为第 1 版");
        await page.getByRole("button", { name: "查看 15 行" }).click();
        await page.getByText("示例-业主15").waitFor();
      });
      await vote.open();
    });

    step("is announced on a page that needs no script", async () => {
      const context = await at.browser.newContext({
        javaScriptEnabled: false,
        viewport: sizes[size],
        baseURL: at.url,
      });
      const page = await context.newPage();
      await page.goto(`/gs/${vote.number}`);
      await page.getByRole("heading", { name: "外墙与屋面改造" }).waitFor();
      await page.getByText("是否同意《听雨花园外墙与屋面改造方案》？").first().waitFor();
      await page.getByText("同意的业主人数须不少于参与表决的业主人数的3/4").first().waitFor();
      await shot(page, `public-${size}`);
      await context.close();
    });

    step("prints letters with codes and numbered ballot sheets on A4", () =>
      on(async (page) => {
        await board(page, organiser, vote);
        await page.getByRole("link", { name: "打印表决通知信" }).first().click();
        const secrets = page.locator("p:has-text('输入您的投票码：') + p");
        await secrets.nth(14).waitFor();
        codes = await secrets.allInnerTexts();
        assert.equal(await page.getByRole("img", { name: "二维码" }).count(), 30);
        await shot(page, `letters-${size}`);
        assert.equal(new Set(codes).size, 15);
        for (const code of codes) {
          assert.match(code, /^([0-9A-HJKMNP-TV-Z]{4}-){3}[0-9A-HJKMNP-TV-Z]{4}$/);
        }
        const type = await page
          .getByText("投票码是您的表决凭证")
          .first()
          .evaluate((e) => Number.parseFloat(getComputedStyle(e).fontSize));
        assert.ok(type >= 16, `old eyes do not read a letter of ${type} pixels`);
        const letters = readPdf(await page.pdf({ preferCSSPageSize: true, printBackground: true }));
        assert.deepEqual([letters.pages, letters.size], [30, [595, 842]], "a letter or ballot is not one sheet of A4");
        await page.getByLabel("打印机为双面打印").click();
        await page.locator(".doc > section").nth(58).waitFor();
        const duplex = readPdf(await page.pdf({ preferCSSPageSize: true, printBackground: true }));
        assert.equal(duplex.pages, 59, "a letter or ballot has no blank back");
        await page.goto(`/polls/${vote.number}/sheets`);
        await page.getByText("□ 弃权").nth(14).waitFor();
        await shot(page, `sheets-${size}`);
        const sheets = readPdf(await page.pdf({ preferCSSPageSize: true, printBackground: true }));
        assert.deepEqual([sheets.pages, sheets.size], [15, [595, 842]], "a ballot is not one sheet of A4");
        await page.goto(`/polls/${vote.number}/visits?silent=true`);
        await page.getByRole("heading", { name: "走访单" }).waitFor();
        await shot(page, `visit-list-${size}`);
        await page.goto(`/polls/${vote.number}/visits?silent=true&text=甲,乙`);
        await page.getByText("暂无符合条件且需打印走访单的住户").waitFor();
      }),
    );

    step("is voted on by code on a ballot, and once although the network fails", () =>
      on(async (page) => {
        await page.goto("/v");
        await setTextSize(page, "30px");
        await page.getByLabel("投票码").fill(codes[0].slice(0, -1));
        await page.getByRole("button", { name: "下一步" }).click();
        await page.getByRole("alert").getByText("已输入 15 位").waitFor();
        await page.getByLabel("投票码").fill(codes[0].toLowerCase().replaceAll("-", " "));
        await page.getByRole("button", { name: "下一步" }).click();
        await page.getByRole("heading", { name: "外墙与屋面改造" }).waitFor();
        await shot(page, `vote-notice-${size}`);
        await page.getByRole("button", { name: "不同意", exact: true }).click();

        // The ballot arrives, its receipt does not; the page is loaded anew and sends the same again.
        const keys = [];
        await page.route("**/vote/cast", async (route) => {
          keys.push(route.request().headers()["idempotency-key"]);
          if (keys.length === 1) {
            await route.fetch();
            await route.abort();
          } else {
            await route.continue();
          }
        });
        await page.getByRole("button", { name: "确认不同意，提交" }).click();
        await page.getByRole("alert").getByText("网络异常").waitFor();
        assert.equal(await page.evaluate(() => document.documentElement.style.fontSize), "30px");
        await page.goto(`/v#${codes[0]}`);
        await page.getByText("无法确认上次提交是否成功").waitFor();
        await page.getByRole("button", { name: "重新提交" }).click();
        await page.getByRole("heading", { name: "您的票已收到" }).waitFor();
        assert.equal(keys.length, 2);
        assert.equal(keys[0], keys[1], "the same ballot went out under another key");
        const { items } = await vote.ask(organiser, "GET", `/polls/${vote.number}/voters/0001/ballots`);
        assert.equal(items.length, 1, "the ballot is there twice");
        await shot(page, `vote-receipt-${size}`);
        assert.ok((await overflow(page)) <= 0);
        const small = await page
          .locator("button, a")
          .evaluateAll((all) => all.filter((e) => e.offsetHeight < 60).length);
        assert.equal(small, 0, "something to touch is lower than 60 pixels");

        // The last one counts.
        await page.getByRole("button", { name: "返回，更改选择" }).click();
        await page.getByText("您已表决（网上）：不同意").waitFor();
        await page.getByRole("button", { name: "同意", exact: true }).click();
        await page.getByRole("button", { name: "确认同意，提交" }).click();
        await page.getByText("您此前的表决票不再计入").waitFor();

        for (const code of codes.slice(1, 7)) {
          await page.getByRole("button", { name: "完成并退出" }).click();
          await page.getByLabel("投票码").waitFor();
          assert.equal(new URL(page.url()).hash, "", "the code stays in the address");
          tracker = await byCode(page, code, "同意");
        }

        // The receipt is a picture; the proof waits for the ledger's next signature, without being asked for again.
        const picture = page.waitForEvent("download");
        await page.getByRole("button", { name: "保存回执" }).click();
        const drawn = readFileSync(await (await picture).path());
        assert.deepEqual([...drawn.subarray(1, 4)], [...Buffer.from("PNG")]);
        await page.getByText("回执已保存为图片").waitFor();
        await page.getByRole("button", { name: "查验表决票" }).click();
        await page.getByText("记录原文和核验文件").click({ timeout: 90_000 });
        const saved = page.waitForEvent("download");
        await page.getByRole("button", { name: "保存核验文件" }).click();
        const file = JSON.parse(readFileSync(await (await saved).path(), "utf8"));
        assert.equal(file.receipt.tracker, tracker);
        assert.equal(file.proof.leaf, file.receipt.leaf);
        assert.match(file.proof.leaf, /^gongzhi ballot 2\npoll .*\nvoter .*\nn 1\nchoice yes\n/);
      }),
    );

    step("takes paper that two people read alike, and blocks what they read differently", () =>
      on(async (page) => {
        await board(page, organiser, vote, "ballots");
        await paper(page, "8", "1", "0008 号已初录（同意），待另一人复录");
        await paper(page, "9", "1", "0009 号已初录");
        await board(page, witness, vote, "ballots");
        await page.getByRole("region", { name: "待复录" }).getByText("0008 号").waitFor();
        await paper(page, "8", "1", "0008 号两次录入一致：同意，已计票");
        await paper(page, "9", "2", "0009 号两次录入不一致，未计票");
        await page.getByRole("region", { name: "两次录入不一致" }).getByText("0009 号").waitFor();
        await shot(page, `ballots-${size}`);
        await paper(page, "9", "1", "0009 号已初录");
        await board(page, organiser, vote, "ballots");
        await paper(page, "9", "1", "0009 号两次录入一致：同意，已计票");

        // Whoever has voted on paper cannot vote again by code.
        await page.goto(`/v#${codes[7]}`);
        await page.getByText("本户已表决。").waitFor();
        assert.equal(await page.getByRole("button", { name: "弃权" }).count(), 0);
      }),
    );

    step("takes a ballot at the door with a photo, and counts it when the witness has confirmed it", () =>
      on(async (page) => {
        await board(page, organiser, vote, "ballots");
        const form = page.getByRole("region", { name: "入户收票" });
        await form.getByLabel("票号", { exact: true }).fill("13");
        await form.getByText("不同意").click();
        await form.getByRole("button", { name: "提交见证人确认" }).click();
        await form.getByText("请补充：已签名表决票的照片、见证人。").waitFor();
        await choose(page, form.getByRole("button", { name: "选择文件" }), photo);
        await form.getByRole("link", { name: photo.name }).waitFor();
        await form.getByLabel("见证人").fill(await nameOf(page, witness));
        await form.getByLabel("见证人").press("Enter");
        await form.getByRole("button", { name: "提交见证人确认" }).click();
        await form.getByText("0013 号（不同意）已录入").waitFor();
        await board(page, witness, vote, "ballots");
        await page.getByRole("region", { name: "待复录" }).getByRole("link", { name: "查看照片" }).waitFor();
        await paper(page, "13", "2", "0013 号两次录入一致：不同意，已计票");
      }),
    );

    step("shows the organiser how it stands, and whom to visit", () =>
      on(async (page) => {
        await board(page, organiser, vote);
        const heads = page.getByRole("region", { name: "业主人数" });
        await heads.getByText("10/15，66.66%").waitFor();
        await heads.getByText("（需 2/3 以上，即至少 10 人） 现已达到").waitFor();
        await heads.getByText("同意比例在截止前不公开，截止后统一公布。").waitFor();
        assert.equal(await page.getByText("9/10").count(), 0, "nobody reads before the close how people vote");
        await page.getByRole("img", { name: /^各楼栋参与情况/ }).waitFor();
        const channels = await page.locator(".channels li").allInnerTexts();
        assert.deepEqual(
          channels.map((c) => c.replaceAll(/\s/g, "")),
          ["网上7", "纸质2", "入户1", "合计10"],
        );
        await shot(page, `board-${size}`);
        await page.getByRole("tab", { name: "走访" }).click();
        await page.locator(".visits tbody tr").nth(4).waitFor();
        assert.equal(await page.locator(".visits tbody tr").count(), 5);
        await page.getByRole("button", { name: "登记 0012 号已签收表决票" }).click();
        await page.getByText("已签收或已打开投票页，未表决").waitFor();
        await shot(page, `visits-${size}`);
      }),
    );

    step("is closed, counted and published, and the receipt is found in its ledger", async () => {
      await vote.count();
      await on(async (page) => {
        await page.goto(`/v#${codes[14]}`);
        await page.getByText(/已于 .* 停止收票。系统中没有您的表决票记录。/).waitFor();

        await board(page, organiser, vote);
        await page.getByRole("heading", { name: "计票结果：通过" }).waitFor();
        await page.getByText("90.00%（9/10）").waitFor();
        await page.getByRole("link", { name: "打印计票表" }).click();
        await page.getByText("结论：通过").waitFor();
        await shot(page, `tally-${size}`);
        const paper = readPdf(await page.pdf({ preferCSSPageSize: true, printBackground: true }));
        assert.deepEqual([paper.pages, paper.size], [1, [595, 842]], "the count is not on one sheet of A4");

        await page.goto(`/gs/${vote.number}`);
        await page.getByText("初步统计结果").first().waitFor();
        await page.getByLabel("回执号").fill(tracker);
        await page.getByRole("button", { name: "核对我的回执" }).click();
        await page.getByText("本票已记入投票记录").waitFor();
        await shot(page, `result-${size}`);
        await page.getByLabel("回执号").fill("0000000000000000");
        await page.getByRole("button", { name: "核对我的回执" }).click();
        await page.locator("#check + .note").waitFor();
        assert.equal(await page.getByText("本票已记入投票记录").count(), 0, "a receipt that nobody gave is found");
      });
    });
  });
}

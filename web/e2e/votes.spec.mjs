// The organiser's side of a vote where it is not plain sailing: a corrected roll, hidden results, mandates, paper against a web
// ballot, two readings that differ, an extension, an objection to the result, and a result that an official platform certified.
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { choose, enter, serving } from "./browser.mjs";
import { pictures, reads, witnesses } from "./result.mjs";
import {
  director,
  households,
  organiser,
  photo,
  poll as residentsPoll,
  roll,
  secretary,
  Vote,
  witness,
} from "./vote.mjs";

const at = serving();
const on = (work, size = "wide") => at.visit(size, work);

/** Each step stands on the one before: after a failure the rest only says so. */
function story() {
  let broken = "";
  return (name, work) =>
    it(name, async () => {
      assert.equal(broken, "", "an earlier step failed");
      broken = name;
      await work();
      broken = "";
    });
}

async function board(page, login, vote, tab = "") {
  await enter(page, login, `/polls/${vote.number}${tab ? `?tab=${tab}` : ""}`);
  await page.getByRole("heading", { level: 1, name: vote.title }).waitFor();
}

async function pick(page, button, file) {
  const waiting = page.waitForEvent("filechooser");
  await button.click();
  await (await waiting).setFiles(file);
}

const named = (name) => ({ ...photo, name });

/** Fills what both forms for paper have, and sends it. */
async function hand(page, form, { no, key, proxy, mandate, photos, seenBy }) {
  const box = page.getByRole("region", { name: form });
  await box.getByLabel("票号", { exact: true }).fill(no);
  await box.getByLabel("票号", { exact: true }).press("Enter");
  await page.keyboard.press(key);
  if (photos) {
    await pick(page, box.getByLabel("已签名表决票的照片").getByRole("button", { name: "选择文件" }), photos);
    await box.getByRole("link", { name: photos.name }).waitFor();
    await box.getByLabel("见证人").fill(seenBy);
    await box.getByLabel("见证人").press("Enter");
  }
  if (proxy) {
    await box.getByText("受托代投").click();
    await box.getByLabel(/^受托人/).fill(proxy);
  }
  if (mandate) {
    await pick(page, box.getByLabel("委托书").getByRole("button", { name: "选择文件" }), mandate);
    await box.getByRole("link", { name: mandate.name }).waitFor();
  }
  await box.getByRole("button", { name: form === "入户收票" ? "提交见证人确认" : /^录入/ }).click();
  return box;
}

const said = (box, words) => box.locator(".said li", { hasText: words }).waitFor();
const refused = (box, words) => box.getByRole("alert").getByText(words).waitFor();

/** Votes by code, as a resident does. */
const byCode = (vote, code, choice) => vote.ask(organiser, "POST", "/vote/cast", { code, choice });

/** An answer that stands on something which is missing is not offered, and says what is missing. */
async function waitsFor(vote, stage, why) {
  const { task, offer } = await vote.until(`a task of ${stage}`, async () => {
    const { tasks, actions } = await vote.ask(organiser, "GET", `/cases/${vote.number}`);
    const task = tasks.find((t) => t.stage === stage && t.state === "open" && t.my);
    return task && { task, offer: actions.find((a) => a.task === task.id && a.answer === "submit") };
  });
  assert.equal(offer.allowed, false, `${task.title} is offered`);
  assert.match(offer.why_not, why);
}

describe("a vote with hidden results, mandates and an extension", { concurrency: 1 }, () => {
  const step = story();
  let vote;
  let codes;

  step("corrects its roll after an objection, and shows it anew", async () => {
    vote = new Vote(at.url);
    vote.title = "楼道与门禁改造";
    await vote.propose({ title: vote.title, areas: "exact", extension: 10 });
    await vote.importRoll();
    await vote.decide(organiser, "roll", "publish");
    await on(async (page) => {
      await board(page, organiser, vote, "roll");
      await page.getByRole("button", { name: "登记异议" }).click();
      await page.getByLabel("异议人").fill("示例-业主3");
      await page.getByLabel("涉及的房号或票号（选填）").fill("1-1-103");
      await page.getByLabel("内容").fill("登记簿上是 82.50 平方米");
      await page.getByRole("button", { name: "登记", exact: true }).click();
      await page.locator("p.pre", { hasText: "登记簿上是 82.50 平方米" }).waitFor();
      await vote.pass("roll");

      // It cannot be frozen over the objection.
      await waitsFor(vote, "roll-objections", /异议/);

      // What an import causes depends on the answers to objections, so an answer has the chosen file checked again.
      await pick(page, page.getByRole("button", { name: "选择文件核对" }), roll({ third: "82.50" }));
      await page.getByText("可用 15 行，合计 15 票，1,202.50 平方米").waitFor();
      const checkedAgain = page.waitForResponse(/\/roll\/check/);
      await page.getByRole("button", { name: "答复", exact: true }).click();
      await page.getByText("采纳", { exact: true }).click();
      await page.getByLabel("答复").fill("已按登记簿更正");
      await page.getByRole("button", { name: "答复", exact: true }).click();
      await page.locator("blockquote.pre", { hasText: "已按登记簿更正" }).waitFor();
      await checkedAgain;

      await page.getByText("可用 15 行，合计 15 票，1,202.50 平方米").waitFor();
      assert.ok(
        await page.getByRole("button", { name: "确认导入 15 行" }).isDisabled(),
        "a correction that says nothing",
      );
      await page.getByLabel("更正说明").fill("1-1-103 面积按登记簿更正");
      await page.getByRole("button", { name: "确认导入 15 行" }).click();
      await page.getByRole("heading", { name: /第 2 版/ }).waitFor();
      await page.getByText("1-1-103 面积按登记簿更正。").waitFor();
      await page.getByRole("heading", { name: /第 1 版/ }).waitFor(); // the old one stays
      await pictures(page, "roll-corrected");
    });
    await waitsFor(vote, "roll-objections", /重新公示/);
    await vote.decide(organiser, "roll-objections", "renew", { opinion: "面积更正一处，重新公示。" });
    await vote.announce();
    await vote.begin();
    assert.equal((await vote.board()).turnout.all.area, 120_250);
    codes = await vote.codes();
  });

  step("shows the organiser who takes part, and not how", () =>
    on(async (page) => {
      await byCode(vote, codes[0], "no");
      await board(page, organiser, vote);
      await page.getByText("表决进行中，各选项票数在截止前不公开。").waitFor();
      await page.getByText(/截止时参与表决未达到规定比例的，按公告延长一次，共 10 日，至.*最终截止。/).waitFor();
      await page.getByRole("region", { name: "业主人数" }).getByText("已表决 1/15 人").waitFor();
      await page.getByText("截止前不公开，且不得改为公开").waitFor();
      await page.getByRole("region", { name: "表决通知信打印记录" }).getByText("15 封").waitFor();
      const text = await page.locator("main").innerText();
      for (const telling of ["不同意 1", "同意／全体", "按当前票数", "按现有投票"]) {
        assert.ok(!text.includes(telling), `the board tells: ${telling}`);
      }
      await pictures(page, "board-hidden");
      const { totals, forecast, cells } = await vote.board();
      assert.deepEqual([totals, forecast, cells[0].no.heads], [undefined, undefined, 0]);
    }),
  );

  step("lets signed paper take the place of a web ballot", () =>
    on(async (page) => {
      await board(page, organiser, vote, "ballots");
      await said(await hand(page, "录入纸质票", { no: "1", key: "1" }), "0001 号已初录（同意）");
      await board(page, witness, vote, "ballots");
      await said(await hand(page, "录入纸质票", { no: "1", key: "1" }), "0001 号两次录入一致：同意，已计票");

      const versions = page.getByRole("region", { name: "查询历次投票" });
      await versions.getByLabel("姓名、房号或票号").fill("0001");
      await versions.getByRole("button", { name: "查找表决人" }).click();
      await versions.getByText("已被替代").waitFor();
      await versions.getByText("表决意见在截止前不公开").nth(1).waitFor();
      assert.equal(await versions.getByRole("link").count(), 0, "the paper shows the choice");
    }),
  );

  step("does not count paper that two people read differently, until both have read it anew", () =>
    on(async (page) => {
      await board(page, organiser, vote, "ballots");
      await said(await hand(page, "录入纸质票", { no: "2", key: "1" }), "0002 号已初录");
      await board(page, witness, vote, "ballots");
      await said(await hand(page, "录入纸质票", { no: "2", key: "2" }), "0002 号两次录入不一致，未计票");
      await page.getByRole("region", { name: "两次录入不一致" }).getByText("0002 号").waitFor();
      assert.equal((await vote.board()).turnout.ballots, 1);
      await pictures(page, "ballots-different");
      await said(await hand(page, "录入纸质票", { no: "2", key: "1" }), "0002 号已初录");
      await board(page, organiser, vote, "ballots");
      await said(await hand(page, "录入纸质票", { no: "2", key: "1" }), "0002 号两次录入一致：同意，已计票");
      assert.equal((await vote.board()).turnout.ballots, 2);
    }),
  );

  step("takes the ballots of three whom one person represents, each with a mandate, and no fourth", () =>
    on(async (page) => {
      await board(page, organiser, vote, "ballots");
      const { user } = await vote.ask(witness, "GET", "/session");
      const agent = { key: "1", proxy: "0012", photos: named("票.png"), seenBy: user.name };
      const bare = await hand(page, "入户收票", { ...agent, no: "3" });
      await refused(bare, "受托代投须附委托书");
      await pick(page, bare.getByLabel("委托书").getByRole("button", { name: "选择文件" }), named("委托书.png"));
      await bare.getByRole("link", { name: "委托书.png" }).waitFor();
      await pictures(page, "ballots-proxy");
      await bare.getByRole("button", { name: "提交见证人确认" }).click();
      await said(bare, "0003 号（同意）已录入");
      for (const no of ["4", "5"]) {
        await said(
          await hand(page, "入户收票", { ...agent, no, mandate: named("委托书.png") }),
          `000${no} 号（同意）已录入`,
        );
      }
      assert.equal((await vote.board()).turnout.ballots, 2, "nobody votes alone for others");
      await board(page, witness, vote, "ballots");
      for (const no of ["3", "4", "5"]) {
        const again = await hand(page, "录入纸质票", { no, key: "1", proxy: "0012" });
        await said(again, `000${no} 号两次录入一致：同意，已计票`);
      }
      await board(page, organiser, vote, "ballots");
      await refused(
        await hand(page, "入户收票", { ...agent, no: "6", mandate: named("委托书.png") }),
        "每人最多代 3 户表决，该受托人已达上限",
      );
      assert.equal((await vote.board()).turnout.ballots, 5);
    }),
  );

  step("is extended once when too few take part, and says so everywhere", () =>
    on(async (page) => {
      const { poll } = await vote.board();
      await vote.jump(poll.closes);
      await vote.until("the extension", async () => (await vote.board()).poll.extended === 1);
      await board(page, organiser, vote);
      await page.getByText(/（已延期 1 次）/).waitFor();
      await page.getByText(/截止前仍有可能通过；截止时未达到规定比例的，表决不通过。/).waitFor();
      await pictures(page, "board-extended");
      await enter(page, organiser, `/cases/${vote.number}?tab=notices`);
      await page.getByText("延长表决期公告").first().waitFor();
      await enter(page, organiser, "/polls");
      const row = page.getByRole("row", { name: vote.title });
      await row.getByText("已延期").waitFor();
      await row.getByText("5/15 票").waitFor();
      await pictures(page, "polls");
    }),
  );

  step("shows everything after the close, and whose hands the paper went through", async () => {
    for (const code of codes.slice(5, 13)) {
      await byCode(vote, code, "yes");
    }
    const { poll } = await vote.board();
    await vote.jump(poll.closes);
    await vote.decide(organiser, "count", "submit");
    await on((page) => witnesses(page, vote));
    await vote.decide(witness, "witness", "agree");
    await vote.reach("counted");
    const { user } = await vote.ask(witness, "GET", "/session");
    await on(async (page) => {
      await board(page, witness, vote, "ballots");
      await page.getByText(/表决已于 .* 结束，不再收票。/).waitFor();
      await page.getByLabel("表决人的姓名、房号或票号").fill("0003");
      await page.keyboard.press("Enter");
      await page.getByText(`${user.name} 见证；由 0012 受托代投`).waitFor();
      const links = page.getByRole("region", { name: "查询历次投票" }).getByRole("link");
      assert.deepEqual(await links.allInnerTexts(), ["票.png", "委托书.png"]);
      // The witness did not upload it, and sees it; the operator sees the case, and not the ballots.
      const file = await links.first().getAttribute("href");
      assert.equal((await page.context().request.get(file)).status(), 200);
      await pictures(page, "ballots-closed");
      await enter(page, "ops.bai", `/polls/${vote.number}`);
      assert.equal((await page.context().request.get(file)).status(), 404);
    });
  });

  step("answers an objection to the provisional result before the result is final", () =>
    on(async (page) => {
      await board(page, organiser, vote, "objections");
      await page.getByText("初步统计结果为通过，最终结果尚未确定。").waitFor();
      await page.getByRole("button", { name: "登记异议" }).click();
      await page.getByLabel("异议人").fill("示例-业主14");
      await page.getByLabel("内容").fill("请说明受托票如何核对");
      await page.getByRole("button", { name: "登记", exact: true }).click();
      await page.locator("p.pre", { hasText: "请说明受托票如何核对" }).waitFor();
      await vote.pass("opinions");
      await waitsFor(vote, "settle", /异议/);
      assert.equal((await vote.board()).poll.state, "counted");
      await page.getByRole("button", { name: "答复", exact: true }).click();
      await page.getByText("不成立").click();
      await page.getByLabel("答复").fill("三张受托票均附委托书，已由监票人核对。");
      await page.getByRole("button", { name: "答复", exact: true }).click();
      await page.locator("blockquote.pre", { hasText: "三张受托票均附委托书" }).waitFor();
      await pictures(page, "objection-answered");
      await vote.decide(organiser, "settle", "submit");
      await vote.reach("final");
      await reads(page, vote);
      await enter(page, organiser, "/polls?state=final");
      const row = page.getByRole("row", { name: vote.title });
      await row.getByText("表决结果为通过，已确定。").waitFor();
    }),
  );
});

describe("a vote on an official platform", { concurrency: 1 }, () => {
  const step = story();
  let vote;

  /** Fills the certified result in; what is not named is as in the certificate. */
  async function certify(page, yes, certificate) {
    assert.equal(await page.getByRole("textbox", { name: "平台" }).inputValue(), "省级业主电子表决系统");
    await page.getByLabel("证书编号").fill("示证 2026-1");
    for (const [label, text] of [
      ["同意票数", yes],
      ["同意面积", "960.00"],
      ["不同意票数", "2"],
      ["不同意面积", "160.00"],
      ["弃权票数", "0"],
      ["弃权面积", "0"],
    ]) {
      await page.getByLabel(label, { exact: true }).fill(text);
    }
    if (certificate) {
      await pick(page, page.getByLabel("认证文件").getByRole("button", { name: "选择文件" }), certificate);
      await page.getByRole("link", { name: certificate.name }).waitFor();
    }
    await page.getByRole("button", { name: "登记", exact: true }).click();
  }

  step("is not held here, and its board says where", async () => {
    vote = new Vote(at.url);
    vote.title = "加装雨棚";
    await vote.propose({ title: vote.title, platform: "省级业主电子表决系统" });
    await vote.importRoll();
    await vote.decide(organiser, "roll", "publish");
    await vote.announce();
    await on(async (page) => {
      await enter(page, director, "/polls");
      const words = "在省级业主电子表决系统表决，结果以该平台认证为准。";
      await page.getByRole("row", { name: vote.title }).getByText(words).waitFor();
      await board(page, director, vote);
      await page.getByText(words).waitFor();
    });
  });

  step("takes a certified result that two people enter alike, and counts nothing before", () =>
    on(async (page) => {
      await board(page, organiser, vote);
      await page.getByRole("button", { name: "登记认证结果" }).first().click();
      await certify(page, "12", named("证书.png"));
      await page.getByText("已初录，待另一人复录，一致后生效。").waitFor();
      await waitsFor(vote, "certify", /第二人/);
      await board(page, director, vote);
      await page.getByRole("button", { name: "复录认证结果" }).click();
      await certify(page, "11");
      await page.getByText("您录入的内容与初录人不一致").waitFor();
      await pictures(page, "certified-different");
      await page.getByLabel("同意票数", { exact: true }).fill("12");
      await page.getByRole("button", { name: "登记", exact: true }).click();
      await page.getByText("两人录入一致，已生效。").waitFor();
      await page.getByText("同意 12 人，不同意 2 人，弃权 0 人").waitFor();
      await vote.decide(organiser, "certify", "submit");
      await vote.tally();
      await board(page, witness, vote);
      await page.getByRole("heading", { name: "计票结果：通过" }).waitFor();
      await pictures(page, "certified");
      // The certificate belongs to the case: whoever sees it sees the certificate.
      const file = await page.getByRole("link", { name: "认证文件" }).getAttribute("href");
      assert.equal((await page.context().request.get(file)).status(), 200);
    }),
  );
});

describe("a vote with paper ballots on the last evening", { concurrency: 1 }, () => {
  const step = story();
  const canvasser = "wg0103.yu";
  let vote;

  async function openTask(page, login, stage) {
    const task = await vote.until(`a task of ${stage}`, async () => {
      const { tasks } = await vote.ask(login, "GET", `/cases/${vote.number}`);
      return tasks.find((t) => t.stage === stage && t.state === "open" && t.my);
    });
    await enter(page, login, `/cases/${vote.number}?act=${task.id}`);
  }

  step("is held on the days that its organiser chooses", async () => {
    vote = new Vote(at.url);
    vote.title = "充电桩改造";
    await vote.propose({ title: vote.title, extension: 0 });
    await vote.importRoll();
    await vote.decide(organiser, "roll", "publish");
    const { earliest } = (await vote.board()).days;
    await on(async (page) => {
      await openTask(page, organiser, "scheme");
      await page.getByText(/^表决日期：/).click();
      await page.getByLabel("截止日期").fill(earliest);
      await vote.until("the chosen days", async () => (await vote.board()).days.last === earliest);
    });
    await vote.announce();
    await vote.begin();
    const { poll } = await vote.board();
    assert.equal(Date.parse(poll.closes) - Date.parse(poll.opens), 24 * 3600_000);
  });

  step("lets a grid worker take a ballot at the door, and keeps it on a desk", async () => {
    const { user } = await vote.ask(witness, "GET", "/session");
    await on(async (page) => {
      await board(page, organiser, vote, "ballots");
      await page.getByLabel("指定入户人员").fill("俞网");
      await page.getByRole("option", { name: /俞网/ }).click();
      await vote.until("the canvasser", async () => (await vote.board()).canvassers?.length === 1);
      await enter(page, canvasser, `/polls/${vote.number}/door`);
      const form = await hand(page, "入户收票", { no: "1", key: "1", photos: named("票.png"), seenBy: user.name });
      await said(form, "0001 号（同意）已录入");
      await enter(page, witness, "/desk");
      await page.locator("li.task", { hasText: vote.title }).getByText("复录表决票").first().waitFor();
    });
  });

  step("is counted once the box is entered, and shows the witness what came after the close", async () => {
    await vote.pass("voting");
    await waitsFor(vote, "count", /尚有 1 张/);
    const { tasks } = await vote.ask(organiser, "GET", `/cases/${vote.number}`);
    const { due } = tasks.find((t) => t.stage === "count");
    assert.equal(Date.parse((await vote.board()).poll.entry_until), Date.parse(due), "entry ends with the task");
    await on(async (page) => {
      await board(page, organiser, vote);
      await page.getByText("1 张表决票未复录或两次录入不一致", { exact: true }).waitFor();
      await page.getByRole("link", { name: "录入表决票" }).click();
      await said(await hand(page, "录入纸质票", { no: "2", key: "2" }), "0002 号已初录");
      await page.locator("summary", { hasText: "登记不计入的表决票" }).click();
      await page.getByLabel("不予计入的表决票票号").fill("2");
      await choose(page, page.getByLabel("事由"), "非本人或受托人签名");
      await page.getByRole("button", { name: "登记为不计入" }).click();
      await page.getByRole("region", { name: "不予计票" }).waitFor();
      await enter(page, witness, `/polls/${vote.number}/door`);
      await page.getByRole("button", { name: "0001 号" }).click();
      await page.keyboard.press("1");
      await page.getByRole("button", { name: /^确\s*认$/ }).click();
      await said(page, "0001 号两次录入一致");
      await vote.decide(organiser, "count", "submit");
      await openTask(page, witness, "witness");
      await page.getByRole("region", { name: "截止后录入" }).getByText("0001 号").waitFor();
      await page.getByText(/登记不计入：非本人或受托人签名/).waitFor();
    });
  });
});

describe("a vote of 60 households with a pile of 35 papers, typed in a hurry", { concurrency: 1 }, () => {
  const step = story();
  const keyOf = { yes: "1", no: "2", abstain: "3" };
  // Households 1 to 22 have agreed, three of them on paper. Their second papers are refused, and the other 32 count.
  const refusedPapers = [16, 18, 20];
  const counted = Array.from({ length: 32 }, (_, i) => 23 + i);
  const paperOf = (no) => {
    if (no % 6 === 0) {
      return "no";
    }
    return no % 10 === 5 ? "abstain" : "yes";
  };
  let vote;

  /** Types ballots one after the other, without a look at the screen. */
  const type = (page, numbers, choiceOf = paperOf) =>
    page.keyboard.type(numbers.map((no) => `${no}\n${keyOf[choiceOf(no)]}\n`).join(""));

  async function openForm(page, login) {
    await board(page, login, vote, "ballots");
    const box = page.getByRole("region", { name: "录入纸质票" });
    await box.getByLabel("票号", { exact: true }).focus();
    return box;
  }

  const allSent = (box) => box.getByText(/^正在提交/).waitFor({ state: "detached", timeout: 120_000 });

  /** Enters the whole pile. `choiceOf` is what this clerk reads. */
  async function enterPile(page, login, choiceOf) {
    const box = await openForm(page, login);
    const number = box.getByLabel("票号", { exact: true });

    // A refused ballot comes back into the form. Another number gets neither its choice nor its file.
    await type(page, ["0016"]);
    await refused(box, "第 0016 号已有纸质表决票计入");
    assert.equal(await number.inputValue(), "0016");
    assert.ok(await box.getByRole("radio", { name: "同意", exact: true }).isChecked());
    await box.getByText("受托代投").click();
    await pick(page, box.getByLabel("委托书").getByRole("button", { name: "选择文件" }), named("委托书.png"));
    await box.getByRole("link", { name: "委托书.png" }).waitFor();
    await number.fill("0024");
    assert.equal(await box.getByRole("radio", { checked: true }).count(), 0);
    assert.equal(await box.getByRole("link").count(), 0);
    await page.keyboard.type("\n2\n");
    await said(box, /0024 号.*不同意/);

    // Among the rest are two more who have voted, a number that nobody has, and a paper that is taken up twice.
    const rest = counted.filter((no) => no !== 24);
    await type(page, [18, ...rest.slice(0, 9), 99, 27, ...rest.slice(9, 20), 20, ...rest.slice(20)], choiceOf);
    await allSent(box);
    const alerts = await box.getByRole("alert").allInnerTexts();
    const turnedDown = alerts.map((text) => Number.parseInt(text, 10)).sort((a, b) => a - b);
    assert.deepEqual(turnedDown, [...refusedPapers, 27, 99]);
    return box;
  }

  step("opens, and 22 agree", async () => {
    vote = new Vote(at.url, director);
    vote.title = residentsPoll.title;
    await vote.submit({ ...residentsPoll, proxy: true });
    await vote.decide(secretary, "advice", "agree");
    await vote.decide(director, "deliberation", "submit", { files: [await vote.attach()] });
    await vote.until("the roll", async () => (await vote.board()).may.import);
    await vote.importRoll(households(60));
    await vote.open();
    const online = (await vote.codes()).slice(0, 22).filter((_, i) => !refusedPapers.includes(i + 1));
    for (const code of online) {
      await byCode(vote, code, "yes");
    }
    for (const no of refusedPapers) {
      for (const login of [director, witness]) {
        await vote.ask(login, "POST", `/polls/${vote.number}/sheets`, { voter: `00${no}`, choice: "yes" });
      }
    }
  });

  step("takes the pile from two people, of whom one misreads a paper", () =>
    on(async (page) => {
      const box = await enterPile(page, director, (no) => (no === 31 ? "no" : paperOf(no)));
      await pictures(page, "ballots-refused");
      await box.getByRole("alert").filter({ hasText: "0018 号" }).getByRole("button", { name: "重新编辑该票" }).click();
      assert.equal(await box.getByLabel("票号", { exact: true }).inputValue(), "18");
      assert.ok(await box.getByRole("radio", { name: "不同意" }).isChecked());

      const second = await enterPile(page, witness, paperOf);
      await page.getByRole("region", { name: "两次录入不一致" }).getByText("0031 号").waitFor();
      await type(page, [31]);
      await said(second, "0031 号已初录（同意）");
      const last = await openForm(page, director);
      await refused(last, "0018 号录入失败"); // the tab has kept the refusal, without the choice
      await type(page, [31]);
      await said(last, "0031 号两次录入一致：同意");
    }),
  );

  step("counts what the papers say", async () => {
    await vote.count();
    const { totals } = (await vote.board()).poll.result;
    assert.deepEqual([totals.yes.heads, totals.no.heads, totals.abstain.heads], [45, 6, 3]);
    for (const no of counted) {
      const path = `/polls/${vote.number}/voters/${String(no).padStart(4, "0")}/ballots`;
      const { items } = await vote.ask(director, "GET", path);
      const ballots = items.map((ballot) => [ballot.choice, ballot.files.length]);
      assert.deepEqual(ballots, [[paperOf(no), 0]], `household ${no}`);
    }
  });
});

// Reminders and a resident's SMS arrive without anybody opting in, through a local 移动云MAS.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import { after, it } from "node:test";
import { both, fitForAll } from "./access.mjs";
import { choose, enter, serving, shot, told } from "./browser.mjs";
import { opsRow } from "./case.mjs";
import { Play, soon } from "./play.mjs";

const [worker, resident] = ["13800000001", "13900001234"];
const texts = [];
let code = "success";
const provider = createServer(async (request, response) => {
  const { mobiles, content } = JSON.parse(Buffer.from(await text(request), "base64").toString());
  if (code === "success") {
    texts.push(`${mobiles} ${content}`);
  }
  response.end(JSON.stringify({ rspcod: code }));
}).listen(0, "127.0.0.1");
await once(provider, "listening");
after(() => provider.close());
const env = {
  GONGZHI_WEBHOOK_HOSTS: "127.0.0.1/32",
  GONGZHI_SMS_PROVIDER: "mas",
  GONGZHI_SMS_URL: `http://127.0.0.1:${provider.address().port}/sms/submit`,
  GONGZHI_SMS_COMPANY: "星梧区",
  GONGZHI_SMS_ACCOUNT: "account",
  GONGZHI_SMS_SECRET: "not-a-real-secret",
  GONGZHI_SMS_SIGN: "sign",
};

let play;
const at = serving(
  async (url) => {
    play = new Play(url);
  },
  { env },
);

const button = (page, name) => page.getByRole("button", { name, exact: true });
const arrives = async (start) =>
  assert.ok(await soon(() => texts.some((t) => t.startsWith(start)), 60_000), texts.join("\n"));

it("names who cannot be reached, until the staff table has his number", () =>
  at.visit("wide", async (page) => {
    const { name } = (await play.ask("wg0101.gu", "GET", "/session")).user;
    await enter(page, "admin.shui", "/admin/setup?step=people");
    await page.getByText(/^未填写手机号：\d+ 人/).click();
    await both(page, "reach-setup");
    await page.getByRole("link", { name, exact: true }).click();
    await page.locator("#contact_phone:focus").waitFor();
    await both(page, "reach-contact");

    await enter(page, "admin.shui", "/admin/staff");
    const buffer = Buffer.from(`单位,姓名,账号,联系电话\n槐荫社区,${name},wg0101.gu,+86 138-0000-0001\n`);
    await page.getByLabel("人员表文件").setInputFiles({ name: "人员.csv", mimeType: "text/csv", buffer });
    await page.getByText(`手机 ${worker}`).waitFor();
    await both(page, "reach-import");
    await button(page, "确认导入").click();
    await page.getByText(/已导入.*1 人的联系方式/).waitFor();
    await both(page, "reach-imported");

    await enter(page, "admin.shui", "/admin/channels");
    await choose(page, page.getByRole("combobox", { name: "抄送短信设置" }), "始终发短信");
    await both(page, "reach-channels");
    await button(page, "保存").click();
    await told(page, "通知渠道已保存");

    await enter(page, "wg0101.gu");
    await page.getByRole("button", { name: /^消息/ }).click();
    await page.getByRole("link", { name: "通知设置" }).click();
    await page.getByText(/^短信：新待办.*抄送/).waitFor();
    await both(page, "reach-own");
  }));

it("texts the worker and the resident, and lists a refusal until it is sent again", async () => {
  let number;
  await at.visit(
    "phone",
    async (page) => {
      await page.goto("/bs?kind=xw-report&community=0101");
      await button(page, "开始填写").click();
      await page.getByLabel("路灯、楼道灯不亮").check();
      await page.getByLabel("问题描述").fill("路灯不亮三天了。");
      await page.getByLabel("具体位置").fill("9 号楼门口");
      await page.getByLabel("联系电话").fill(resident);
      await shot(page, "reach-form");
      const filed = page.waitForResponse("**/api/v1/public/cases");
      await button(page, "提交").click();
      ({ number } = await (await filed).json());
      await page.getByText("编号和结果将以短信发送至您的手机").waitFor();
      await fitForAll(page);
      await shot(page, "reach-receipt");
    },
    { own: true },
  );
  await arrives(`${resident} 您的事项已登记，编号（演练）${number}。`);
  await arrives(`${worker} 您有一条工作提醒：新待办，办件编号（演练）${number}，`);

  code = "IllegalSignId";
  await play.answer("wg0101.gu", number, "grid", "solved", { opinion: "已经换了灯泡。" });
  await play.answer("cy.ye", number, "callback", "satisfied");
  const failed = async () =>
    (await play.ask("ops.bai", "GET", `/cases/${number}/deliveries?limit=200`)).items.some((d) => d.state === "failed");
  assert.ok(await soon(failed, 60_000));
  await at.visit("wide", async (page) => {
    await enter(page, "ops.bai", "/ops?kind=undelivered");
    await button(page, "立即检测").click();
    await opsRow(page, "GONGZHI_SMS_SIGN").getByRole("link").first().click();
    await page.getByRole("dialog").getByText(number).first().waitFor();
    await both(page, "reach-incident");
    code = "success";
    await page
      .getByRole("dialog")
      .getByRole("button", { name: /^重新发送/ })
      .first()
      .click();
    await page.locator("#remedy-reason").fill("签名已经改好。");
    await page.locator(".ops-form .ant-btn-primary").click();
    await arrives(`${resident} 您的事项（编号（演练）${number}）已办结。`);
    await enter(page, "ops.bai", `/cases/${number}?tab=inside`);
    await page.getByText("告知结果").first().waitFor();
    await both(page, "reach-deliveries");
  });
});

// The director names a clerk (经办人), who publishes the roll in her own name and is offered to draft the announcement.
import assert from "node:assert/strict";
import { it } from "node:test";
import { enter, serving, shot, told } from "./browser.mjs";
import { director, households, poll, secretary, Vote } from "./vote.mjs";

const at = serving();
const clerk = "wg0103.yu";

it("lets a named clerk import and publish the roll", async () => {
  const vote = new Vote(at.url, director);
  await vote.submit(poll);
  await vote.decide(secretary, "advice", "agree");
  await vote.decide(director, "deliberation", "submit", { files: [await vote.attach()] });

  await at.visit("wide", async (page) => {
    await enter(page, director, `/cases/${vote.number}`);
    await page.getByText(/经办人可用本人账号/).waitFor();
    await page.getByRole("combobox", { name: "指定经办人" }).click();
    await page.getByRole("option", { name: /示例-俞网/ }).click();
    await page.getByRole("button", { name: "示例-俞网不再担任经办人" }).waitFor();
  });

  await at.visit("wide", async (page) => {
    await enter(page, clerk, "/desk");
    await page.getByText("请先导入清册").waitFor();
    await shot(page, "clerk-desk");
    await page
      .getByRole("link", { name: /去办理/ })
      .first()
      .click();

    const chooser = page.waitForEvent("filechooser");
    await page.getByRole("button", { name: "选择文件核对" }).click();
    await (await chooser).setFiles(households());
    await page.getByRole("button", { name: "确认导入 15 行" }).click();
    await page.getByRole("link", { name: "预览并公示清册" }).click();
    await page.locator(".ant-drawer-open").getByText("公告预览").waitFor();
    await shot(page, "clerk-roll");
    await page
      .locator(".ant-drawer-open")
      .getByRole("button", { name: /开始公示/ })
      .click();
    await told(page, "已办理：清册已导入，开始公示");

    await page.goto(`/polls/${vote.number}`);
    await page.getByRole("link", { name: "代拟意见" }).click();
    await page.getByRole("dialog", { name: "代拟意见" }).getByText("必须上传").waitFor();
    await shot(page, "clerk-draft");
  });

  const { tasks } = await vote.ask(director, "GET", `/cases/${vote.number}`);
  assert.equal(tasks.find((t) => t.stage === "roll").actor_name, "示例-俞网（经办人）");
});

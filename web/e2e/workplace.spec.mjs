// The app in 钉钉, or with WORKPLACE=wecom in 企业微信, against the local vendor of test/workplacetest.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { after, it } from "node:test";
import { both, seen } from "./access.mjs";
import { artifacts, enter, serving } from "./browser.mjs";
import { freePorts } from "./nginx.mjs";
import { Play, soon } from "./play.mjs";

const vendor = process.env.WORKPLACE || "dingtalk";
const title = { dingtalk: "钉钉", wecom: "企业微信" }[vendor];
const [port] = await freePorts(1);
const address = `127.0.0.1:${port}`;
const phone = `http://${address}`;
const env = {
  GONGZHI_PUBLIC_URL: phone,
  GONGZHI_WORKPLACE: vendor,
  GONGZHI_WORKPLACE_API_URL: phone,
  GONGZHI_WORKPLACE_CORP_ID: "corp0001",
  GONGZHI_WORKPLACE_AGENT_ID: "1000002",
  GONGZHI_WORKPLACE_CLIENT_ID: "client0001",
  GONGZHI_WORKPLACE_SECRET: "not-a-real-secret",
};

let play;
let mock;
after(() => mock?.kill());
const at = serving(
  async (url) => {
    play = new Play(url);
    const program = `${artifacts}workplace-vendor`;
    execFileSync("go", ["build", "-o", program, "./test/workplacetest/cmd"], {
      cwd: new URL("../..", import.meta.url),
    });
    mock = spawn(program, ["-vendor", vendor, "-listen", address, "-product", url], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    await new Promise((resolve, reject) => {
      mock.stdout.once("data", resolve);
      mock.once("exit", (code) => reject(new Error(`the vendor ended with ${code} before it was ready`)));
    });
  },
  { env },
);

const inboxes = async () => (await fetch(`${phone}/mock/`)).text();

it("reads the directory into the staff import", () =>
  at.visit("wide", async (page) => {
    await enter(page, "admin.shui", "/admin/staff");
    await page.getByRole("button", { name: `从${title}读取通讯录` }).click();
    await page.getByText("匹配现有账号 office.qian").waitFor();
    await page.getByText("与您管理的单位不匹配").waitFor();
    await page.getByRole("button", { name: "确认导入" }).waitFor();
    await both(page, "workplace-directory");
    await page.getByRole("button", { name: "确认导入" }).click();
    await page.getByText(/已导入/).waitFor();
  }));

it("opens the task from a message, signs in again by itself, and tells a stranger what to do", () =>
  at.visit(
    "phone",
    async (page) => {
      const always = { channels: [], follow: true, quiet: false, from: "21:00", to: "08:00", digest: false };
      await play.ask("office.qian", "PUT", "/me/notify", always);
      const number = await play.file();
      const arrived = vendor === "dingtalk" ? "待办（未完成）" : number;
      assert.ok(await soon(async () => (await inboxes()).includes(arrived), 90_000));
      await page.goto(`${phone}/mock/`);
      await page.locator(`#QianEr a[href*="${number}"]`).last().click();
      await page.locator(".task-page .answer").first().waitFor();
      assert.equal(new URL(page.url()).pathname, `/cases/${number}`);

      await page.context().clearCookies({ name: /gongzhi$/ });
      await page.goto(`${phone}/lists`);
      await page.getByRole("heading", { level: 1, name: /清单/ }).waitFor();

      await play.answer("office.xu", number, "formal-review", "accept", { opinion: "材料齐全，予以受理。" });
      if (vendor === "dingtalk") {
        assert.ok(await soon(async () => (await inboxes()).includes("待办（已完成）"), 60_000));
      }

      await page.goto(`${phone}/mock/open?account=HouQin`);
      await page.getByText("「HouQin」尚未关联本系统账号，").waitFor();
      await seen(page, "workplace-refused");
      await page.getByRole("link", { name: "使用账号和密码登录" }).click();
      await page.getByRole("button", { name: `使用${title}登录` }).waitFor();
      await page.getByLabel("密码").waitFor();
    },
    { own: true },
  ));

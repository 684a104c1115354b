// The product below a base path behind the real nginx, and in a portal's frame. No request and no link may leave the base path.
import assert from "node:assert/strict";
import { it } from "node:test";
import { accountField, contextWithThirdPartyCookies, overflow, serving, shot, sizes, told } from "./browser.mjs";
import { base, freePorts, startNginx } from "./nginx.mjs";
import { demoPassword } from "./sessions.mjs";
import { organiser, Vote } from "./vote.mjs";

const [port, ...portals] = await freePorts(3);
const origin = `https://localhost:${port}`;
const home = origin + base;
const [portal, unlisted] = portals.map((p) => `https://127.0.0.1:${p}`);
const at = serving(undefined, {
  env: { GONGZHI_PUBLIC_URL: home, GONGZHI_FRAME_ORIGINS: portal, GONGZHI_TRUSTED_PROXIES: "127.0.0.1" },
});

const leaves = (url) => url.startsWith(origin) && !`${url}/`.startsWith(`${home}/`);
const button = (within, name) => within.getByRole("button", { name, exact: true });

/**
 * Does some work in a new browser behind nginx, and expects no script error, no missing asset and no request outside the base path.
 * With `outside` the browser is not in the office, and nothing that it asks for may be refused.
 */
async function behindNginx(
  { size = "wide", strips = false, outside = false, newContext = (o) => at.browser.newContext(o) },
  work,
) {
  const stop = await startNginx({ port, portals, upstream: at.url, strips, outside });
  const context = await newContext({
    ignoreHTTPSErrors: true,
    locale: "zh-CN",
    reducedMotion: "reduce",
    viewport: sizes[size],
  });
  const problems = [];
  context.on("request", (r) => leaves(r.url()) && problems.push(`outside the base path: ${r.url()}`));
  context.on(
    "response",
    (r) => r.url().includes("/assets/") && r.status() >= 400 && problems.push(`${r.status()} ${r.url()}`),
  );
  context.on("response", (r) => outside && r.status() === 403 && problems.push(`refused: ${r.url()}`));
  context.on("weberror", (e) => problems.push(`script: ${e.error().message}`));
  try {
    await work(await context.newPage(), context, problems);
    assert.deepEqual(problems, []);
  } finally {
    await context.close();
    await stop();
  }
}

async function linksStay(page) {
  const links = await page
    .locator("[href], [src], form[action]")
    .evaluateAll((all) => all.map((e) => String(e.href ?? e.src ?? e.action)));
  assert.deepEqual(links.filter(leaves), [], page.url());
}

async function open(page, path, ready = "h1") {
  await page.goto(home + path);
  await page.locator(ready).first().waitFor();
  await linksStay(page);
}

/** The button of the user's menu, which a phone has in its bottom bar. */
const userMenu = (within) => within.locator(".who:visible, button.entry[aria-label^=更多]:visible");

async function signIn(within, login) {
  await (await accountField(within)).fill(login);
  await within.getByLabel("密码", { exact: true }).fill(demoPassword);
  await button(within, "登录").click();
  await userMenu(within).waitFor();
}

async function fromMenu(page, name) {
  await userMenu(page).click();
  await page.getByRole("menuitem", { name }).click();
}

for (const [strips, code] of [
  [false, "91350100M000100Y43"],
  [true, "52110108MJ01234562"],
]) {
  it(`serves officials, residents and suppliers when nginx ${strips ? "removes" : "passes on"} the base path`, () =>
    behindNginx({ strips }, async (page, context, problems) => {
      await open(page, "");
      const stream = page.waitForResponse(`${home}/api/v1/stream`);
      await signIn(page, "admin.shui");
      assert.equal((await stream).status(), 200);
      assert.deepEqual(
        (await context.cookies()).map((c) => [c.name, c.path]),
        [["__Secure-gongzhi", `${base}/`]],
      );
      for (const path of ["/cases", "/overview", "/definitions", "/admin/rules", "/admin/staff"]) {
        await open(page, path, "main .panel");
      }
      const download = page.waitForEvent("download");
      await page.locator('a[href$="/staff/table"]').click();
      assert.match((await download).suggestedFilename(), /\.xlsx$/);
      const deleted = await page.evaluate(
        (url) => fetch(url, { method: "DELETE" }).then((r) => r.status),
        `${home}/api/v1/session`,
      );
      assert.equal(deleted, 403, "the gateway passes only GET and POST");
      await page.route("**/api/v1/sso/session?*", (route) => route.abort(), { times: 1 });
      await fromMenu(page, "退出登录");
      await button(page.getByRole("dialog", { name: "退出失败，您仍处于登录状态" }), "知道了").click();
      await fromMenu(page, "退出登录");
      await page.waitForURL(`${home}/login`);

      await open(page, "/handbook?for=/desk", "main img");
      await page
        .locator("main img")
        .first()
        .evaluate((picture) => picture.decode());

      await open(page, "/api/docs", ".opblock-tag");

      for (const path of ["/bs", "/v", "/ps", "/gys", "/gys/login", "/gys/register"]) {
        await open(page, path);
      }
      const typed = {
        code,
        name: `示例服务社 ${code}`,
        contact: "示例-林",
        phone: "13900001234",
        password: "Fuwu-2026-she!",
        again: "Fuwu-2026-she!",
      };
      for (const [name, value] of Object.entries(typed)) {
        await page.locator(`input[name=${name}]`).fill(value);
      }
      await page.locator("main button").click();
      await button(page, "退出").waitFor();
      await linksStay(page);

      await page.goto(`${origin}/desk`);
      assert.equal(problems.shift(), `outside the base path: ${origin}/desk`, "the test notices such a request");
      problems.length = 0; // the icon of nginx's own page
    }));
}

it("prints links that residents can open from outside the office", () =>
  behindNginx({ size: "phone", strips: true, outside: true }, async (page) => {
    await open(page, "/bs?kind=xw-report&community=0101");
    await button(page, "开始填写").click();
    await page.getByLabel("路灯、楼道灯不亮").check();
    await page.getByLabel("问题描述").fill("路灯不亮三天了，晚上看不见台阶。");
    await page.getByLabel("具体位置").fill("3 号楼门口");
    await button(page, "提交").click();
    await button(page, "复制查询链接").click();
    assert.ok((await page.getByRole("link", { name: /\/bs#/ }).innerText()).startsWith(`${home}/bs#`));

    const vote = new Vote(at.url);
    await vote.propose();
    await vote.importRoll();
    await vote.open();
    const [letter] = (await vote.ask(organiser, "POST", `/polls/${vote.number}/letters`, {})).items;
    assert.ok(letter.link.startsWith(`${home}/v#`), letter.link);
    await page.goto(letter.link);
    await page.getByText("外墙与屋面改造").first().waitFor();
    await linksStay(page);
    await open(page, `/gs/${vote.number}`);
  }));

it("says who runs the site at the foot of the public pages and the sign-in page", () =>
  behindNginx({ size: "phone" }, async (page, context) => {
    await open(page, "/login?next=/admin/site");
    await signIn(page, "admin.shui");
    await page.getByLabel("主办单位").fill("示例区人民政府办公室");
    await page.getByLabel("联系方式").fill("010-00000000，shequzhili.bangongshi@government.example.cn");
    await page.getByLabel("ICP 备案号").fill(" 京ＩＣＰ备 00000000 号-1");
    await page.getByLabel("公安备案号").fill("京公网安备 11000000000000号");
    await button(page, "保存").click();
    await told(page, "网站信息已保存");
    await shot(page, "site-info");

    await context.clearCookies();
    await page.evaluate(() => localStorage.setItem("gongzhi.text-size", "30"));
    for (const path of ["/login", "/bs", "/v", "/gs/none", "/gys", "/ps"]) {
      await open(page, path, "footer");
      const footer = page.locator("footer");
      await footer.getByText("主办单位：示例区人民政府办公室").waitFor();
      const filing = footer.getByRole("link", { name: "京ICP备00000000号-1" });
      assert.equal(await filing.getAttribute("href"), "https://beian.miit.gov.cn/");
      assert.ok((await overflow(page)) <= 0, `${path} is wider than the screen`);
      await footer.scrollIntoViewIfNeeded();
      await shot(page, `footer-${path.split("/")[1]}`);
    }
  }));

it("takes a complaint about the administrator on a phone, and brings the answer", () =>
  behindNginx({ size: "phone" }, async (page, context) => {
    const as = async (login) => {
      await context.clearCookies();
      await open(page, "/desk");
      await signIn(page, login);
    };
    await as("tjj.sun");
    await fromMenu(page, "投诉建议");
    await button(page, "填写投诉建议").click();
    await page.getByRole("radio", { name: "投诉", exact: true }).check();
    await page.getByLabel("内容").fill("重置密码等了一个星期。<b>请查</b>");
    await page.getByRole("radio", { name: /督查、审计/ }).check();
    await shot(page, "feedback-write");
    await button(page, "提交").click();
    await told(page, "已提交");

    await as("dc.hua");
    await page.locator(".task", { hasText: "投诉建议" }).click();
    await page.getByText("<b>请查</b>").waitFor();
    assert.ok((await overflow(page)) <= 0);
    await shot(page, "feedback-waiting");
    await button(page, "答复").click();
    await page.getByRole("textbox", { name: "答复" }).fill("已经查明，今后当天办。");
    await button(page, "发出答复").click();
    await page.getByText("暂无待您答复的投诉建议").waitFor();

    await as("tjj.sun");
    await open(page, "/feedback", ".feedback-answer");
    await page.setViewportSize(sizes.wide);
    await shot(page, "feedback-answered");
    await page.getByText("已经查明，今后当天办。").waitFor();
  }));

it("works in the frame of a listed portal, and in no other", () =>
  behindNginx({ newContext: contextWithThirdPartyCookies }, async (page, context) => {
    await page.goto(portal);
    const frame = page.frameLocator("iframe");
    await signIn(frame, "tjj.sun");
    await page.reload();
    await frame.locator(".who").waitFor();
    await shot(page, "gateway-frame");

    // Single sign-on and printing use a window of their own, which a partitioned cookie would not reach.
    const own = await context.newPage();
    await open(own, "/desk", ".who");
    await own.close();

    // The cookie is sent from other sites now, but they cannot write with it.
    const refusal = page.waitForResponse(`${home}/api/v1/me/messages/read-all`);
    await page.setContent(
      `<form method="post" action="${home}/api/v1/me/messages/read-all"><button>send</button></form>`,
    );
    await page.getByText("send").click();
    assert.equal((await (await refusal).json()).code, "csrf.refused");

    const blocked = page.waitForEvent("requestfailed");
    await page.goto(unlisted);
    assert.match((await blocked).failure().errorText, /BLOCKED_BY_RESPONSE/);
  }));

it("offers a window of its own when the browser blocks cookies in frames", () =>
  behindNginx({}, async (page, context) => {
    const devtools = await context.newCDPSession(page);
    await devtools.send("Network.enable");
    await devtools.send("Network.setCookieControls", {
      enableThirdPartyCookieRestriction: true,
      disableThirdPartyCookieMetadata: true,
      disableThirdPartyCookieHeuristics: true,
    });
    await page.goto(portal);
    const link = page.frameLocator("iframe").getByRole("link", { name: "在新窗口打开" });
    await link.waitFor();
    await shot(page, "gateway-blocked");
    const opened = context.waitForEvent("page");
    await link.click();
    const own = await opened;
    await signIn(own, "tjj.sun");
    assert.equal(own.url(), `${home}/desk`);
  }));

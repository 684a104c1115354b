// Signing in with the city's identity. The provider is a real one, oidc-provider, with pages of ours: its own would fetch a font.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { after, it } from "node:test";
import Provider from "oidc-provider";
import { seen } from "./access.mjs";
import { serving } from "./browser.mjs";
import { Play } from "./play.mjs";
import { codeOf, demoPassword } from "./sessions.mjs";

const city = createServer().listen(0, "127.0.0.1");
await once(city, "listening");
const issuer = `http://localhost:${city.address().port}`; // another site than ours
const shut = () => city.close().closeAllConnections();
after(shut);
const env = {
  GONGZHI_OIDC_ISSUER: issuer,
  GONGZHI_OIDC_CLIENT_ID: "gongzhi",
  GONGZHI_OIDC_CLIENT_SECRET: "a secret+of/theirs",
  GONGZHI_OIDC_CREATE: "groups=streets",
};

let play;
const at = serving(
  (url) => {
    play = new Play(url);
    const show = (html) => (ctx, form) => Object.assign(ctx, { body: html(form) });
    const provider = new Provider(issuer, {
      clients: [
        {
          client_id: "gongzhi",
          client_secret: env.GONGZHI_OIDC_CLIENT_SECRET,
          redirect_uris: [`${url}/login/sso`],
          post_logout_redirect_uris: [`${url}/login`],
          backchannel_logout_uri: `${url}/sso/logout`,
          backchannel_logout_session_required: true,
        },
      ],
      pkce: { required: () => true },
      claims: { profile: ["name", "preferred_username", "groups"] },
      findAccount: (_, sub) => ({
        accountId: sub,
        claims: () => ({
          sub,
          name: "示例-新来",
          preferred_username: sub,
          groups: sub.startsWith("jd") ? ["streets"] : [],
        }),
      }),
      fetch: (to, { dispatcher: _, ...options }) => fetch(to, options), // its one client is on this machine
      features: {
        devInteractions: { enabled: false },
        backchannelLogout: { enabled: true },
        rpInitiatedLogout: {
          logoutSource: show((form) => `${form}<button form="op.logoutForm" name="logout" value="yes">leave</button>`),
          postLogoutSuccessSource: show(() => "<p>gone</p>"),
        },
      },
    });
    const serve = provider.callback();
    city.on("request", async (q, r) => {
      const accountId = new URL(q.url, issuer).searchParams.get("who");
      if (!q.url.startsWith("/interaction/")) {
        serve(q, r);
      } else if (accountId) {
        const grant = new provider.Grant({ accountId, clientId: "gongzhi" });
        grant.addOIDCScope("openid profile");
        await provider.interactionFinished(q, r, { login: { accountId }, consent: { grantId: await grant.save() } });
      } else {
        r.setHeader("Content-Type", "text/html").end('<form><input name="who"></form>');
      }
    });
  },
  { env },
);

const button = (page) => page.getByRole("button", { name: "使用统一身份认证登录" });

async function signIn(page, who) {
  await button(page).click();
  await page.locator("[name=who]").fill(who);
  await page.keyboard.press("Enter");
}

it("matches an account, and signs out in both directions", () =>
  at.visit("wide", async (page) => {
    await page.goto("/lists");
    await button(page).waitFor();
    await seen(page, "sso");
    await signIn(page, "tjj.sun");
    await page.waitForURL(`${at.url}/lists`);
    await page.getByRole("button", { name: /示例-孙一/ }).click();
    await page.getByRole("menuitem", { name: /退出/ }).click();
    await page.getByText("leave").click();

    await signIn(page, "tjj.sun"); // it asks again
    await page.waitForURL(`${at.url}/desk`);
    await page.goto(`${issuer}/session/end`);
    assert.equal((await page.request.get("/api/v1/session")).status(), 200);
    await page.getByText("leave").click();
    await page.getByText("gone").waitFor();
    assert.equal((await page.request.get("/api/v1/session")).status(), 401);
  }));

it("makes an account by the rule, and leaves posts and the second factor to us", () =>
  at.visit("phone", async (page) => {
    const { key } = await play.ask("ops.bai", "POST", "/me/factor");
    await play.ask("ops.bai", "PUT", "/me/factor", { code: codeOf(key, 0) });
    await page.goto("/login");
    for (const [who, hears] of [
      ["stranger", "您的账号（stranger）在本系统中不存在"],
      ["jd01.xin", "暂无岗位"],
    ]) {
      await signIn(page, who);
      await page.getByText(hears).waitFor();
      await page.context().clearCookies();
      await page.getByRole("link", { name: "返回登录页" }).click();
    }
    assert.equal((await play.ask("admin.shui", "GET", "/users?text=jd01.xin"))[0].name, "示例-新来");
    await signIn(page, "ops.bai");
    await page.getByRole("textbox", { name: "动态口令" }).fill(codeOf(key, 1));
    await seen(page, "sso-code");
    await page.keyboard.press("Enter");
    await page.waitForURL(`${at.url}/ops`);
  }));

it("lets people in by password while the provider is down", () =>
  at.visit("phone", async (page) => {
    shut();
    await page.goto("/login");
    await button(page).click();
    await page.getByText("暂时无法连接统一身份认证").waitFor();
    await seen(page, "sso-down");
    await page.getByLabel("账号", { exact: true }).fill("tjj.sun");
    await page.getByLabel("密码", { exact: true }).fill(demoPassword);
    await page.keyboard.press("Enter");
    await page.waitForURL(`${at.url}/desk`);
  }));

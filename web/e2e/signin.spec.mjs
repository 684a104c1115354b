// Signing in with a code from a telephone, showing again who one is, and ending one's other sessions.
import assert from "node:assert/strict";
import { it } from "node:test";
import { violations } from "./access.mjs";
import { accountField, enter, overflow, serving, shot, sizes, told } from "./browser.mjs";
import { codeOf, demoPassword } from "./sessions.mjs";

const at = serving();

/** Both sizes of a page that is open. */
async function shots(page, name) {
  for (const [size, viewport] of Object.entries(sizes)) {
    await page.setViewportSize(viewport);
    assert.ok((await overflow(page)) <= 0, `${name} is wider than the screen (${size})`);
    await shot(page, `${name}-${size}`);
  }
}

it("an administrator sets a second factor up, signs in with it and proves who he is", () =>
  at.visit("phone", async (page) => {
    const elsewhere = await fetch(`${at.url}/api/v1/session`, {
      method: "POST",
      headers: { "Content-Type": "application/json", "User-Agent": "Mozilla/5.0 (Windows NT 10.0) Firefox/140.0" },
      body: JSON.stringify({ login: "admin.shui", password: demoPassword }),
    });
    const cookie = elsewhere.headers.get("set-cookie").split(";")[0];
    await enter(page, "admin.shui", "/account");
    const other = page.locator(".sessions li", { hasText: "Firefox" });
    await other.waitFor();
    await shots(page, "account");
    await other.getByRole("button").click();
    await other.waitFor({ state: "detached" });
    assert.equal((await fetch(`${at.url}/api/v1/session`, { headers: { cookie } })).status, 401);

    await page.getByRole("button", { name: "设置动态口令" }).click();
    const key = (await page.locator(".factor-key").innerText()).replace(/\s/g, "");
    assert.deepEqual(await violations(page), []);
    await shots(page, "factor");
    await page.getByRole("textbox", { name: "动态口令" }).fill("000000");
    await page.getByRole("button", { name: "启用" }).click();
    await page.getByText("动态口令不正确").waitFor();
    await page.getByRole("textbox", { name: "动态口令" }).fill(codeOf(key, 0));
    await page.getByRole("button", { name: "启用" }).click();
    const codes = page.locator(".recovery-codes li");
    await codes.first().waitFor();
    const recovery = await codes.first().innerText();
    await shots(page, "recovery");
    await page.getByRole("button", { name: "我已保存" }).click();
    await page.getByText("恢复码剩余 10 个").waitFor();

    await page.context().clearCookies();
    await page.goto("/login?next=/admin/sign-in");
    await (await accountField(page)).fill("admin.shui");
    await page.getByLabel("密码", { exact: true }).fill(demoPassword);
    await page.getByRole("button", { name: "登录", exact: true }).click();
    await page.getByRole("textbox", { name: "动态口令" }).fill(codeOf(key, 1));
    await shots(page, "login-code");
    await page.getByRole("button", { name: "登录", exact: true }).click();

    // The server asks ten minutes after the last time; here the first answer says what it says then.
    let asked = false;
    await page.route("**/api/v1/session/rules*", (route) => {
      if (asked || route.request().method() === "GET") {
        return route.continue();
      }
      asked = true;
      const body = '{"status":403,"code":"proof.code"}';
      return route.fulfill({ status: 403, contentType: "application/problem+json", body });
    });
    await page.getByRole("button", { name: "保存" }).waitFor();
    await shots(page, "rules");
    await page.getByRole("button", { name: "保存" }).click();
    const dialog = page.getByRole("dialog", { name: "身份验证" });
    await dialog.waitFor();
    await shots(page, "proof");
    await dialog.getByLabel("动态口令").fill(recovery);
    await dialog.getByRole("button", { name: "确认" }).click();
    await told(page, "登录规则已保存");

    // Whoever has his password from the administrator chooses one of his own first.
    const given = "Lingqi-2026-ab";
    const reset = await page.context().request.put("/api/v1/users/tjj.sun", {
      headers: { "Idempotency-Key": crypto.randomUUID() },
      data: { password: given },
    });
    assert.equal(reset.status(), 200);
    await page.context().clearCookies();
    await page.goto("/login");
    await (await accountField(page)).fill("tjj.sun");
    await page.getByLabel("密码", { exact: true }).fill(given);
    await page.getByRole("button", { name: "登录", exact: true }).click();
    await page.getByRole("heading", { name: "请先修改密码" }).waitFor();
    await shots(page, "first");
    await page.getByLabel("当前密码").fill(given);
    await page.getByLabel("新密码", { exact: true }).fill("Xingwu-2027-tj");
    await page.getByLabel("确认新密码").fill("Xingwu-2027-tj");
    await page.getByRole("button", { name: "修改密码" }).click();
    await page.getByRole("heading", { name: "工作台" }).waitFor();
  }));

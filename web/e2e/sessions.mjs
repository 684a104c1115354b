// The sessions of the demonstration's people, for the API and for the browser: to compare a password is costly by intent, and a spec
// acts as the same people again and again.
import { createHmac } from "node:crypto";
import assert from "node:assert/strict";

export const demoPassword = process.env.DEMO_PASSWORD || "gongzhi-demo-2026";

const cookies = new Map();

/** The passwords of accounts that are not the demonstration's, by login. */
export const passwords = new Map();

/** Another demonstration knows none of them. */
export function forgetSessions() {
  cookies.clear();
  passwords.clear();
}

/** The cookie of somebody's session at an address, begun when it is first needed. */
export async function cookieOf(url, login) {
  const key = `${url} ${login}`;
  if (!cookies.has(key)) {
    const answer = await fetch(`${url}/api/v1/session`, {
      method: "POST",
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify({ login, password: passwords.get(login) ?? demoPassword }),
    });
    assert.equal(answer.status, 200, `${login} cannot enter`);
    cookies.set(key, answer.headers.get("set-cookie").split(";")[0]);
  }
  return cookies.get(key);
}

/** The same, for a session that the server may have ended. */
export async function livingCookieOf(url, login) {
  const cookie = await cookieOf(url, login);
  if ((await fetch(`${url}/api/v1/session`, { headers: { cookie } })).ok) {
    return cookie;
  }
  cookies.delete(`${url} ${login}`);
  return cookieOf(url, login);
}

/** What an authenticator shows for a key, so many steps of 30 seconds from now (RFC 6238). */
export function codeOf(key, steps) {
  const bits = [...key].map((c) => "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567".indexOf(c).toString(2).padStart(5, "0")).join("");
  const time = Buffer.alloc(8);
  time.writeBigUInt64BE(BigInt(Math.floor(Date.now() / 30_000) + steps));
  const sum = createHmac("sha1", Buffer.from(bits.match(/.{8}/g).map((b) => Number.parseInt(b, 2))))
    .update(time)
    .digest();
  return String((sum.readUInt32BE(sum[19] & 15) & 0x7fffffff) % 1_000_000).padStart(6, "0");
}

// Starts the built program and the system's Chromium, and gathers what went wrong in a page.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, openSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename } from "node:path";
import { after, before } from "node:test";
import { fileURLToPath } from "node:url";
import { chromium } from "playwright-core";
import { forgetSessions, livingCookieOf } from "./sessions.mjs";

// No program that a spec starts reads the settings of the machine.
process.env.GONGZHI_ENV_FILE = "/dev/null";

export const artifacts = fileURLToPath(new URL("./artifacts/", import.meta.url));
mkdirSync(artifacts, { recursive: true });

export const sizes = { wide: { width: 1280, height: 800 }, phone: { width: 390, height: 844 } };

function executable() {
  const path = process.env.CHROMIUM_PATH || process.env.CHROMIUM || "/usr/bin/chromium";
  if (!existsSync(path)) {
    throw new Error(`Chromium is missing at ${path}: install it or set CHROMIUM`);
  }
  return path;
}

// The last compiler does not pay for itself in the time of a run, and other cores are busy. Garbage may lie for a while.
const brief = [
  "--js-flags=--no-turbofan --single-threaded-gc --min-semi-space-size=64 --initial-old-space-size=512 --no-flush-bytecode",
];

function launchOptions(flags) {
  return {
    executablePath: executable(),
    headless: true,
    args: [
      "--headless",
      "--no-sandbox",
      "--disable-gpu",
      "--disable-quic",
      "--no-first-run",
      "--disable-background-networking",
      "--disable-component-update",
      "--disable-sync",
      // Without a graphics card a process and a thread for it only hand pictures around: a quarter of the work of a page.
      "--in-process-gpu",
      "--enable-features=NetworkServiceInProcess2", // likewise for answers
      ...flags,
    ],
  };
}

export async function launch(...flags) {
  return chromium.launch(launchOptions(flags));
}

/**
 * A context in a browser of its own whose profile allows third-party cookies. Other contexts are private windows, in
 * which the full Chromium blocks them.
 */
export async function contextWithThirdPartyCookies(options) {
  const profile = mkdtempSync(`${tmpdir()}/gongzhi-profile-`);
  after(() => rmSync(profile, { recursive: true, force: true }));
  mkdirSync(`${profile}/Default`);
  writeFileSync(`${profile}/Default/Preferences`, JSON.stringify({ profile: { cookie_controls_mode: 0 } }));
  return chromium.launchPersistentContext(profile, { ...launchOptions(brief), ...options });
}

export const program = fileURLToPath(new URL("../../bin/gongzhi", import.meta.url));

// The spec that is being played, for the names of what it leaves behind.
let spec = basename(process.argv[1], ".spec.mjs");

/**
 * The address under test: BASE_URL, or a fresh demonstration of the built program, on a free port unless one is named.
 * With `empty` the program always starts, and without the demonstration. `said` is what it has printed at its start.
 */
export async function target({ flags = [], env = {}, port = 0, empty = false } = {}) {
  if (process.env.BASE_URL && !empty) {
    return { url: process.env.BASE_URL.replace(/\/$/, ""), close: () => {} };
  }
  if (!existsSync(program)) {
    throw new Error(`${program} is missing: run «make build», or set BASE_URL to a running demonstration`);
  }
  const data = mkdtempSync(`${tmpdir()}/gongzhi-e2e-`);
  const child = spawn(
    program,
    [
      "up",
      ...(empty ? [] : ["--demo"]),
      "--data",
      data,
      "--listen",
      `127.0.0.1:${port}`,
      "--log",
      "/dev/stderr",
      ...flags,
    ],
    {
      env: { GOGC: "400", ...process.env, ...env },
      stdio: ["ignore", "pipe", openSync(`${artifacts}gongzhi-${spec}.log`, "w")],
    },
  );
  const ended = new Promise((resolve) => child.once("exit", resolve));
  let said = "";
  const url = await new Promise((resolve, reject) => {
    child.stdout.on("data", (chunk) => {
      said += chunk;
      const address = said.match(/http:\/\/127\.0\.0\.1:\d+/);
      if (address) {
        resolve(address[0]);
      }
    });
    child.once("exit", (code) => reject(new Error(`gongzhi up ended with ${code} before it was ready`)));
  });
  return {
    url,
    said,
    close: async () => {
      child.kill("SIGTERM");
      await ended;
      for (const path of [data, `${data}-backups`, `${data}.phrase`]) {
        rmSync(path, { recursive: true, force: true });
      }
    },
  };
}

let browsing;

/** Chromium, for all specs of this process. It is closed after the last test of whoever asks first. */
export function browser() {
  if (!browsing) {
    browsing = launch(...brief);
    after(async () => (await browsing).close());
  }
  return browsing;
}

// The page of the last visit. The next one goes on in it: a page that is loaded anew costs ten times what the console needs to show another.
let kept;

// The address that the spec is played on.
let served;

/** A fresh demonstration at the address of the last one, so that the page is kept; at another if somebody has taken the port meanwhile. */
async function next(how) {
  const again = served && (await target({ ...how, port: new URL(served).port }).catch(() => undefined));
  if (!again) {
    await kept?.page.context().close();
    kept = undefined;
  }
  forgetSessions();
  return again || target(how);
}

/**
 * What a spec is played on: a program of its own, with more `flags` and `env`, started before its first test and stopped after its last.
 * What the spec needs beside it is made ready with the address; a second hook would not wait for the first.
 */
export function serving(ready = async () => {}, how = {}) {
  const at = { url: "", browser: undefined, visit: (size, work, more) => visit(at.browser, at.url, size, work, more) };
  const launched = browser();
  let server;
  before(async ({ name }) => {
    spec = name.endsWith(".spec.mjs") ? basename(name, ".spec.mjs") : spec;
    server = await next({ ...how, env: { GOMAXPROCS: "1", ...how.env } }); // a second thread would mostly look for work
    at.url = served = server.url;
    at.browser = await launched;
    await ready(at.url, server.said);
  });
  after(() => server?.close());
  return at;
}

/** A page of one size; it remembers every script error, refused resource and failed asset. */
async function open(browser, base, size) {
  const context = await browser.newContext({
    locale: "zh-CN",
    timezoneId: "Asia/Shanghai",
    // A list that is still sliding open takes no click.
    reducedMotion: "reduce",
    viewport: sizes[size],
    baseURL: base,
  });
  const page = await context.newPage();
  page.setDefaultTimeout(30_000);
  const problems = [];
  page.on("pageerror", (e) => problems.push(`script: ${e.message}`));
  // Chromium says here what it could not load, too: listening to every response costs more.
  page.on("console", (m) => {
    if (m.type() !== "error") {
      return;
    }
    const { url } = m.location();
    const status = Number(m.text().match(/^Failed to load resource: .* status of (\d+)/)?.[1]);
    // Refusals by the API (4xx) are part of the game and are asserted where they are expected.
    if (status >= 500 || (status >= 400 && url.includes("/assets/"))) {
      problems.push(`${status} ${url}`);
    } else if (!m.text().startsWith("Failed to load resource")) {
      problems.push(`console: ${m.text()}`);
    }
  });
  return { page, problems };
}

let failures = 0;

/**
 * Opens a page of one size for some work, and expects that the page made no errors and is not wider than the screen.
 * What was on the screen when something failed is kept in e2e/artifacts. A visit that changes the page for good, such as its clock, has one of its `own`.
 */
export async function visit(browser, base, size, work, { own = false } = {}) {
  const at = (!own && kept) || (await open(browser, base, size));
  const { page, problems } = at;
  kept = undefined;
  problems.length = 0;
  try {
    await page.setViewportSize(sizes[size]);
    await work(page);
    assert.deepEqual(problems, [], "the page made errors");
    assert.ok((await overflow(page)) <= 0, "the page is wider than the screen");
  } catch (error) {
    await keep(page, `failed-${spec}-${++failures}`).catch(() => {});
    await page.context().close();
    throw error;
  }
  if (own || kept) {
    await page.context().close();
  } else {
    await page.unrouteAll();
    await leave(page);
    kept = at;
  }
}

/** Tells a page of the console from those of votes, notices and suppliers. */
function inConsole(page) {
  const { origin, pathname } = new URL(page.url());
  return origin === served && !/^\/(v|bs|gs|gys)(\/|$)/.test(pathname);
}

/**
 * Makes the page like a new one, in which nobody is signed in. The console goes back to its login page: an open desk would follow everything
 * that happens until the next visit.
 */
async function leave(page) {
  await page.evaluate(() => sessionStorage.clear());
  if (inConsole(page)) {
    await page.evaluate(() => {
      // Without `next` it would go to the user's first page, whose redirect overtakes the page that the next visit opens.
      history.pushState(null, "", "/login?next=/desk");
      dispatchEvent(new PopStateEvent("popstate"));
    });
    await page.locator(".login").waitFor();
  } else {
    await page.goto("about:blank"); // an address that is opened again keeps what the page has noted in the history
  }
  await page.context().clearCookies();
}

/** Returns the field for the account of a login page. The demo's first page has a link to it. */
export async function accountField(within) {
  const field = within.getByLabel("账号", { exact: true });
  const link = within.getByRole("link", { name: "密码登录 Password" });
  await field.or(link).waitFor();
  if (await link.isVisible()) {
    await link.click();
  }
  await field.waitFor();
  return field;
}

/** Enters as one of the demonstration's people; that the login page works is shown elsewhere. */
export async function enter(page, login, path = "/desk") {
  const [name, value] = (await livingCookieOf(served, login)).split("=");
  await page.context().addCookies([{ name, value, url: served }]);
  await go(page, path);
  await page.locator("main h1").first().waitFor();
}

/** Opens a page of the console. If one is open, it is told that somebody else may have signed in, as by another tab, and then shows the page anew. */
export async function go(page, path) {
  if (!inConsole(page)) {
    await page.goto(path);
  } else {
    await page.evaluate(async (to) => {
      document.querySelector("main")?.setAttribute("data-left", "");
      const [tab, echo] = [new BroadcastChannel("gongzhi-session"), new BroadcastChannel("gongzhi-session")];
      const heard = new Promise((resolve) => {
        echo.onmessage = resolve;
      });
      tab.postMessage("changed");
      await heard;
      tab.close();
      echo.close();
      history.pushState(null, "", to);
      dispatchEvent(new PopStateEvent("popstate"));
    }, path);
  }
  // The console is busy while the code of the new page loads, and shows the earlier page meanwhile.
  await page.locator("main:not([data-left]):not([aria-busy=true])").waitFor();
}

/** Goes to a page as a user does, at any width: by an entry of the menu, and then by one of its views. */
export async function byMenu(page, entry, view) {
  const menu = (name) => page.getByRole("navigation", { name, exact: true });
  const link = menu("主菜单").getByRole("link", { name: entry });
  const more = menu("主菜单").getByRole("button", { name: /^更多/ });
  await link.or(more).first().waitFor();
  if (await link.isVisible()) {
    await link.click();
  } else {
    await more.click();
    await page.getByRole("menuitem", { name: entry, exact: true }).click();
  }
  if (view) {
    await menu(entry).getByRole("link", { name: view, exact: true }).click();
  }
}

/** Presses the switch of a residents' page until its text has a size: 18px, 24px or 30px. */
export async function setTextSize(page, px) {
  const toggle = page.getByRole("button", { name: /^(放大|还原)字号$/ });
  await toggle.waitFor();
  const size = () => page.evaluate(() => getComputedStyle(document.documentElement).fontSize);
  for (let presses = 0; presses < 3 && (await size()) !== px; presses++) {
    await toggle.click();
  }
  assert.equal(await size(), px);
}

/** The small sentence that comes and goes at the top of the page. */
export async function told(page, text) {
  await page.locator(".ant-message-notice", { hasText: text }).first().waitFor();
}

/** Chooses an option of an open or closed Ant Design select by its words. */
export async function choose(page, select, words) {
  await select.click();
  const box = page.locator(".ant-select-dropdown:visible");
  await box.locator(".ant-select-item-option", { hasText: words }).first().click();
  await box.waitFor({ state: "hidden" });
}

/** Chooses a unit in the tree by keyboard: its name is typed, and the unit that is found is taken. */
export async function chooseUnit(page, field, name) {
  await field.click();
  await page.keyboard.insertText(name);
  const box = page.locator(".ant-select-dropdown:visible");
  await box.locator(".filter-node.ant-select-tree-treenode-active", { hasText: name }).waitFor();
  await page.keyboard.press("Enter");
  await box.waitFor({ state: "hidden" });
}

/** Finds a person or a post by keyboard: what is typed finds several, and the first is taken. */
export async function find(page, field, words) {
  await field.click();
  await page.keyboard.insertText(words);
  const box = page.locator(".ant-select-dropdown:visible");
  await box.locator(".ant-select-item-option-active", { hasText: words.split(" ")[0] }).waitFor();
  await page.keyboard.press("Enter");
  await box.waitFor({ state: "hidden" });
}

/** Keeps a picture of a page that is worth looking at, when SHOTS is set: painting whole pages takes a good part of a run. */
export async function shot(page, name) {
  if (process.env.SHOTS) {
    await keep(page, name);
  }
}

async function keep(page, name) {
  await page.waitForLoadState("domcontentloaded");
  await page.evaluate(() => document.fonts.ready);
  await page.screenshot({ path: `${artifacts}${name}.png`, fullPage: true, animations: "disabled" });
}

/** No page may be wider than the screen. One that was just made narrower is given a moment to lay itself out. */
export async function overflow(page) {
  const fits = () => document.documentElement.scrollWidth <= document.documentElement.clientWidth;
  await page.waitForFunction(fits, undefined, { timeout: 3000 }).catch(() => {});
  return page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
}

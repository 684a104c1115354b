// Prints the figures of the console: a message and the first load on a slow line, the three commonest ways, and a desk of 500 tasks. It asserts nothing.
// It starts a demonstration of bin/gongzhi; BASE_URL names a fresh one of another version.
// With --quick the line is not slowed and the desk is small: that only shows that the script still works.
import { launch, sizes, target } from "./browser.mjs";
import { Play, sample } from "./play.mjs";
import { cookieOf, demoPassword } from "./sessions.mjs";

const isQuick = process.argv.includes("--quick");
const server = await target();
const browser = await launch();
const play = new Play(server.url);
const rank = (list, share) => Math.round([...list].sort((a, b) => a - b)[Math.ceil(list.length * share) - 1]);

async function open(login) {
  const page = await browser.newPage({ locale: "zh-CN", viewport: sizes.wide, baseURL: server.url });
  if (login) {
    const [name, value] = (await cookieOf(server.url, login)).split("=");
    await page.context().addCookies([{ name, value, url: server.url }]);
    await page.goto("/desk");
    await page.locator(".task, .empty").first().waitFor();
  }
  return page;
}

/** Puts a page on a line of 50 kB/s and 400 ms, and returns a function that tells how many bytes it has received. */
async function throttle(page) {
  const line = await page.context().newCDPSession(page);
  let bytes = 0;
  line.on("Network.loadingFinished", (e) => {
    bytes += e.encodedDataLength;
  });
  await line.send("Network.enable");
  if (!isQuick) {
    await line.send("Network.emulateNetworkConditions", {
      offline: false,
      latency: 400,
      downloadThroughput: 50_000,
      uploadThroughput: 50_000,
    });
  }
  return () => bytes;
}

async function firstLoad(path, most) {
  const page = await open();
  const bytes = await throttle(page);
  await page.goto(path);
  await page.locator("input").first().waitFor();
  const usable = await page.evaluate(() => performance.now());
  await page.waitForLoadState("networkidle");
  const read = await page.evaluate(() => performance.getEntriesByName("first-contentful-paint")[0].startTime);
  console.log(
    `${path}: ${Math.round(bytes() / 1000)} kB (${most} allowed), something to read after ${Math.round(read)} ms (2000 allowed), usable after ${Math.round(usable)} ms`,
  );
  await page.close();
}

/** Opens the link of a message on a phone, until an answer can be chosen: with an empty cache, and again. Typing a password takes no time. */
async function message(signedIn) {
  const page = await browser.newPage({ locale: "zh-CN", viewport: sizes.phone, baseURL: server.url });
  const bytes = await throttle(page);
  for (const [cache, most] of [
    ["empty", 4000],
    ["warm", 1500],
  ]) {
    const number = await play.file();
    const { tasks } = await play.ask("office.qian", "GET", `/cases/${number}`);
    if (signedIn) {
      const [name, value] = (await cookieOf(server.url, "office.qian")).split("=");
      await page.context().addCookies([{ name, value, url: server.url }]);
    }
    const before = bytes();
    await page.goto(`/cases/${number}?act=${tasks[0].id}`, { waitUntil: "commit" });
    const ready = await page.evaluate(async (password) => {
      const shown = (selector) =>
        new Promise(function look(resolve) {
          const found = document.querySelector(selector);
          return found ? resolve(found) : requestAnimationFrame(() => look(resolve));
        });
      const { form } = await shown(".answer input:enabled, #password");
      if (form.password) {
        form.login.value = "office.qian";
        form.password.value = password;
        form.requestSubmit();
        await shown(".answer input:enabled");
      }
      return performance.now();
    }, demoPassword);
    const who = signedIn || cache === "warm" ? "signed in" : "signing in";
    console.log(
      `a message on a phone, ${who}, ${cache} cache: ${Math.round((bytes() - before) / 1000)} kB, can be answered after ${Math.round(ready)} ms (${most} allowed)`,
    );
    await page.goto("about:blank");
  }
  await page.close();
}

/** Goes a way from the desk some times, and counts what a hand does on it. */
async function way(name, login, times, go) {
  const page = await open(login);
  let [clicks, keys] = [0, 0];
  const click = (what) => {
    clicks++;
    return what.first().click();
  };
  const type = async (field, text) => {
    await click(field);
    keys += text.length;
    await page.keyboard.type(text);
  };
  const began = performance.now();
  for (let n = 0; n < times; n++) {
    await go(page, click, type);
  }
  const seconds = ((performance.now() - began) / 1000 / times).toFixed(1);
  console.log(`${name}: ${clicks / times} clicks, ${keys / times} characters, ${seconds} s`);
  await page.close();
}

async function decide(page, click) {
  if (!page.url().includes("task=")) {
    await click(page.locator(".task-button button"));
  }
  await click(page.locator(".answer"));
  const form = await page.locator(".act").elementHandle();
  await click(page.locator(".act [type=submit]"));
  await form.waitForElementState("hidden");
  if (!page.url().includes("/desk")) {
    await click(page.locator(".side").getByText("工作台"));
    await page.locator(".task").first().waitFor();
  }
}

async function file(page, click, type) {
  await click(page.locator('a[href="/launch"]').first());
  await click(page.locator('a[href="/launch/admission"]'));
  await page.locator(".plan").waitFor();
  const copy = page.getByRole("button", { name: "复制上一件" });
  if (await copy.isVisible()) {
    await click(copy);
    await page.getByText("已复制").waitFor();
  } else {
    for (const field of ["title", "legal", "need", "content", "person_days", "payer", "exit", "contact"]) {
      await type(page.locator(`#f_${field}`), String(sample[field]));
    }
    await type(page.locator("#f_fen"), "9600");
    await click(page.getByRole("button", { name: "全选" }));
  }
  await type(page.locator("#f_start"), "20261116\n");
  await type(page.locator("#f_end"), "20261220\n");
  await click(page.locator("button:not([aria-disabled=true])", { hasText: "提交申请" }));
  await page.locator(".case-standing").waitFor();
}

async function why(page, click) {
  await click(page.getByRole("tab", { name: /我发起/ }));
  await click(page.locator(".task-title a"));
  await page.locator(".case-standing").waitFor();
}

async function fullDesk(tasks) {
  for (let { todo } = await play.ask("office.qian", "GET", "/tasks/counts"); todo < tasks; todo++) {
    await play.file({ title: `协助摸底之 ${todo}` });
  }
  const answers = [];
  for (let n = 0; n < 100; n++) {
    const began = performance.now();
    await play.ask("office.qian", "GET", `/tasks?limit=50&sort=${n % 2 ? "due" : "opened"}`);
    answers.push(performance.now() - began);
  }
  const page = await open("office.qian");
  for (let shown = 50; shown < tasks; shown += 50) {
    await page.locator("button", { hasText: "加载更多" }).click();
    await page.locator(".task").nth(shown).waitFor({ state: "attached" });
  }
  const { frames, ticks } = await page.evaluate(async () => {
    const timed = async (act) => {
      const began = performance.now();
      act();
      await new Promise((painted) => requestAnimationFrame(() => setTimeout(painted)));
      return performance.now() - began;
    };
    const got = { frames: [], ticks: [] };
    while (scrollY > 0) {
      got.frames.push(await timed(() => scrollBy(0, -80)));
    }
    for (const box of [...document.querySelectorAll(".task-tick input")].slice(0, 10)) {
      got.ticks.push(await timed(() => box.click()));
    }
    return got;
  });
  console.log(`a desk of ${tasks} tasks: a page of them in ${rank(answers, 0.95)} ms (p95; 200 allowed)`);
  console.log(
    `with all of them shown: a tick in ${rank(ticks, 0.5)} ms (median), a frame of scrolling in ${rank(frames, 0.95)} ms (p95)`,
  );
}

try {
  const line = isQuick ? "full speed" : "50 kB/s and 400 ms";
  console.log(`== console: first load at ${line}, the commonest ways, a full desk`);
  await message(true);
  await message(false);
  await firstLoad("/login?password", 350);
  await firstLoad("/v", 120);
  for (let n = 0; n < 12; n++) {
    await play.file();
  }
  const decisions = isQuick ? 2 : 10;
  await way(`decide a task, of ${decisions} in a row`, "office.qian", decisions, decide);
  await way("launch a case like the last one", "tjj.sun", 1, file);
  await way("see why a case stands still", "tjj.sun", 1, why);
  if (!process.argv.includes("--ways")) {
    await fullDesk(isQuick ? 51 : 500);
  }
} finally {
  await browser.close();
  await server.close();
}

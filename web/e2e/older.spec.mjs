// Today's Chromium without the functions that the oldest browsers lack. older/drill.mjs plays the same stories in real ones.
import assert from "node:assert/strict";
import { it } from "node:test";
import { serving } from "./browser.mjs";
import { devToolsDriver } from "./older/drivers.mjs";
import { removingNewerThan } from "./older/functions.mjs";
import { stories } from "./older/stories.mjs";
import { Tab } from "./older/tab.mjs";

const at = serving();

function inChromium(version, work) {
  const visit = async (page) => {
    await page.addInitScript(removingNewerThan(version));
    const driver = await devToolsDriver(await page.context().newCDPSession(page));
    await work(new Tab("older", driver, at.url));
  };
  return at.visit("wide", visit, { own: true });
}

for (const { name, play, chromium } of stories) {
  it(`${name} with the functions of Chromium ${chromium}`, () => inChromium(chromium, play));
}

it("shows Chromium 85 only a page that names the cause and the browsers that work", () =>
  inChromium(85, async (tab) => {
    await tab.open("/desk");
    assert.match(await tab.run(() => document.body.innerText), /^演练环境\S+\s+浏览器版本过低.*Chrome 86.*Firefox 78/s);
    assert.equal(await tab.run(() => document.getElementById("root")), null);
  }));

it("sends a recent browser no polyfills", () =>
  at.visit("wide", async (page) => {
    await page.goto("/login");
    await page.locator(".login").waitFor();
    assert.equal(await page.locator("script[src*=polyfills]").count(), 0);
  }));

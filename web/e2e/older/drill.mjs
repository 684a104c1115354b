// Plays the stories in real old browsers, each on a fresh demonstration.
import assert from "node:assert/strict";
import { after, before, describe, it } from "node:test";
import { target } from "../browser.mjs";
import { soon } from "../play.mjs";
import { forgetSessions } from "../sessions.mjs";
import { startFirefox, startQt } from "./drivers.mjs";
import { stories } from "./stories.mjs";
import { Tab } from "./tab.mjs";

const browsers = [
  { name: "chromium87", agent: /Chrome\/87\./, start: startQt },
  { name: "firefox78", agent: /Firefox\/78\./, start: () => startFirefox(process.env.FIREFOX_PATH) },
];

for (const { name, agent, start } of browsers) {
  describe(name, () => {
    let server;
    let tab;
    before(async () => {
      forgetSessions();
      server = await target();
      tab = new Tab(name, await start(), server.url);
      assert.match(await tab.run(() => navigator.userAgent), agent);
    });
    after(() => Promise.all([tab?.driver.stop(), server?.close()]));

    it("reports an exception, a rejected promise and a logged error", async () => {
      await tab.open("/login");
      await tab.run(() => {
        window.setTimeout(window.JSON.parse, 0, "{");
        window.Promise.resolve("{").then(window.JSON.parse);
        window.console.error("logged");
      });
      await soon(() => tab.driver.errors.length >= 3, 60_000);
      const errors = tab.driver.errors.splice(0);
      assert.equal(errors.length, 3, errors.join("\n"));
    });

    for (const story of stories) {
      it(story.name, { timeout: 600_000 }, () => story.play(tab));
    }
  });
}

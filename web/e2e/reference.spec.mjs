// The API reference: a reader files a case with its examples, and imports a roll. The page sends only what was chosen.
import assert from "node:assert/strict";
import { it } from "node:test";
import { serving, shot } from "./browser.mjs";
import { livingCookieOf } from "./sessions.mjs";
import { organiser, roll, Vote } from "./vote.mjs";

const at = serving();

/** Follows the introduction's link to an operation, sends its first example, and returns the response. */
async function execute(page, tag, id, path) {
  await page.locator(`.info a[href="#/${tag}/${id}"]`).first().click();
  const operation = page.locator(`#operations-${tag}-${id}`);
  await operation.locator("textarea").filter({ hasText: "{" }).waitFor();

  const response = page.waitForResponse(`${at.url}/api/v1${path}`);
  await operation.getByRole("button", { name: "Execute" }).click();
  await operation.locator(".live-responses-table").waitFor();
  return response;
}

it("signs in and files a case from the reference, which contacts no other host", () =>
  at.visit(
    "wide",
    async (page) => {
      const origins = new Set();
      page.on("request", (request) => origins.add(new URL(request.url()).origin));
      await page.goto("/api/docs");
      await page.locator("#operations-Essentials-events").waitFor();
      await shot(page, "reference");

      assert.equal((await execute(page, "Essentials", "login", "/session")).status(), 200);
      const filed = await execute(page, "Essentials", "startCase", "/cases");
      assert.ok(filed.ok(), await filed.text());
      assert.match((await filed.json()).number, /^XW-ZR-/);
      assert.deepEqual([...origins], [at.url]);
    },
    { own: true },
  ));

/** Opens the reference as a vote's organiser. The page notes its last form: Playwright cannot read one with a file. */
function asOrganiser(work) {
  const signedIn = async (page) => {
    const [name, value] = (await livingCookieOf(at.url, organiser)).split("=");
    await page.context().addCookies([{ name, value, url: at.url }]);
    await page.addInitScript(() => {
      const send = window.fetch;
      window.fetch = (address, request) => {
        const parts = request?.body instanceof FormData ? [...request.body] : [];
        window.lastForm = Object.fromEntries(
          parts.map(([field, part]) => [field, part instanceof File ? { file: part.name } : part]),
        );
        return send(address, request);
      };
    });
    await page.goto("/api/docs");
    await work(page);
  };
  return at.visit("wide", signedIn, { own: true });
}

/** Opens an operation and, if it is closed, its tag. */
async function open(page, tag, id) {
  const heading = page.locator(`#operations-tag-${tag}`);
  if ((await heading.getAttribute("data-is-open")) !== "true") {
    await heading.locator(".expand-operation").click();
  }
  const operation = page.locator(`#operations-${tag}-${id}`);
  await operation.locator(".opblock-summary-control").click();
  await operation.getByRole("button", { name: "Execute" }).waitFor();
  return operation;
}

const field = (operation, name) => operation.locator(`[data-property-name="${name}"], [data-param-name="${name}"]`);

/** Types into a field and leaves it, since the viewer otherwise takes the text only after a delay. */
async function type(operation, name, text) {
  const input = field(operation, name).locator("input[type=text]");
  await input.fill(text);
  await input.blur();
}

/** Presses Execute, and returns the response with the parts of the form that was sent. */
async function send(page, operation) {
  const answered = page.waitForResponse(`${at.url}/api/v1/**`);
  await operation.getByRole("button", { name: "Execute" }).click();
  const response = await answered;
  await operation.locator(".live-responses-table").waitFor();
  return { response, form: await page.evaluate(() => window.lastForm) };
}

it("imports a roll with the fields that the reader has filled in, and no others", async () => {
  const vote = new Vote(at.url);
  await vote.propose();

  await asOrganiser(async (page) => {
    const operation = await open(page, "Polls", "importRoll");
    const table = roll({ spoilt: true });
    const file = { file: table.name };
    await type(operation, "number", vote.number);
    await field(operation, "file").locator("input").setInputFiles(table);
    const untouched = await send(page, operation);
    assert.deepEqual(untouched.form, { file });
    assert.equal((await untouched.response.json()).code, "roll.accept");

    await field(operation, "accept").locator("select").selectOption("true");
    const withBadLine = await send(page, operation);
    assert.deepEqual(withBadLine.form, { file, accept: "true" });
    assert.equal(withBadLine.response.status(), 422);

    await field(operation, "skip_bad").locator("select").selectOption("true");
    await field(operation, "add").locator("select").selectOption("false");
    await type(operation, "why", "2026.10"); // read as JSON, this would become 2026.1
    const imported = await send(page, operation);
    assert.deepEqual(imported.form, { file, accept: "true", add: "false", skip_bad: "true", why: "2026.10" });
    assert.ok(imported.response.ok(), await imported.response.text());
    assert.equal((await imported.response.json()).why, "2026.10");
    await shot(page, "reference-import");

    await operation.getByRole("button", { name: "Reset" }).click();
    assert.deepEqual((await send(page, operation)).form, { file });
  });
});

it("sends no number and no list of files that the reader has left empty", () =>
  asOrganiser(async (page) => {
    const operation = await open(page, "Residents", "filePublicly");
    await type(operation, "kind", "none");
    await type(operation, "form", "{}");
    assert.deepEqual((await send(page, operation)).form, { kind: "none", form: "{}" });

    await field(operation, "papers").getByRole("button", { name: /^Add/ }).click();
    await field(operation, "papers").locator("input[type=file]").setInputFiles(roll());
    assert.deepEqual((await send(page, operation)).form, { kind: "none", form: "{}", papers: { file: roll().name } });
  }));

it("presets no optional parameter, and no choice in a JSON body", () =>
  asOrganiser(async (page) => {
    const list = await send(page, await open(page, "Tasks", "tasks"));
    assert.equal(list.response.url(), `${at.url}/api/v1/tasks`);

    const operation = await open(page, "Documents", "holdRoll");
    await type(operation, "number", "none");
    const { response } = await send(page, operation);
    assert.deepEqual(response.request().postDataJSON(), { held: null, why: "" });
    await shot(page, "reference-body");
  }));

it("downloads a file, without asking for the media type of errors", () =>
  asOrganiser(async (page) => {
    const operation = await open(page, "Polls", "rollTemplate");
    const { response } = await send(page, operation);
    assert.equal(await response.request().headerValue("Accept"), "*/*");
    await operation.getByRole("link", { name: "Download file" }).waitFor();
  }));

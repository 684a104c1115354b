// Fills in and sends the console's forms of any designed procedure, as its definition describes them.
import assert from "node:assert/strict";
import { choose, enter } from "./browser.mjs";
import { pressMore } from "./case.mjs";
import { soon } from "./play.mjs";

const paper = { name: "材料.txt", mimeType: "text/plain", buffer: Buffer.from("示例") };

/** Returns the date that lies some days after a moment, in China. */
export const dayAfter = (now, days) => new Date(now + (days * 24 + 8) * 3600_000).toISOString().slice(0, 10);

/** Returns a valid identity number for a birthday. */
export function cardOf(birthday) {
  const digits = `990101${birthday.replaceAll("-", "")}001`;
  const sum = [...digits].reduce((total, digit, i) => total + digit * (2 ** (17 - i) % 11), 0);
  return digits + "10X98765432"[sum % 11];
}

/** Returns what is entered in a required field for which a play has no value. Equal numbers meet every quorum. */
function usualValue(field, now) {
  const byType = {
    number: 10,
    money: 100,
    phone: "13900000000",
    id: cardOf("1980-05-06"),
    date: dayAfter(now, field.happened ? 0 : 21),
    choice: field.choices?.[0].title,
    unit: { community: "槐荫社区", department: "统计局" }[field.level],
    yes: false,
    rows: {},
  };
  return byType[field.type === "units" ? "unit" : field.type] ?? "示例";
}

async function upload(area) {
  await area.locator("input[type=file]").setInputFiles(paper);
  await area.getByRole("link", { name: paper.name }).first().waitFor();
}

/** Chooses the first options of a list that is open. */
async function chooseFirst(page, select, count) {
  const list = page.locator(".ant-select-dropdown:visible");
  for (let i = 0; i < count; i++) {
    await list.locator(".ant-select-item-option").nth(i).click();
  }
  await select.blur();
  await list.waitFor({ state: "hidden" });
}

/** Enters a value in the control with an id. The value of a table is its only row. */
async function enterValue(page, id, field, value, now) {
  const control = page.locator(`#${id}`);
  switch (field.type) {
    case "yes":
      return control.setChecked(value);
    case "file":
      return upload(control);
    case "unit":
      return choose(page, control, value);
    case "units":
      await control.fill(value);
      return chooseFirst(page, control, 1);
    case "choice": {
      const radio = control.getByRole("radio", { name: value, exact: true });
      return (await radio.count()) > 0 ? radio.check() : choose(page, control, value);
    }
    case "date":
      await control.fill(value);
      return control.press("Enter");
    case "rows":
      if ((await page.locator(`[id^=${id}_0_]`).count()) === 0) {
        await page.locator(`[aria-labelledby=${id}-label]`).getByRole("button", { name: "增加一行" }).click();
      }
      return fill(page, field.columns, value, now, `${id}_0`);
    default:
      return control.fill(String(value));
  }
}

/** Fills in the fields that have a value or need one. A field with a condition is left out unless the page shows it. */
async function fill(page, fields, values, now, prefix = "f") {
  for (const field of fields.filter((f) => !f.computed && (f.name in values || !(f.optional || f.type === "yes")))) {
    const id = `${prefix}_${field.name}`;
    if (!field.when || (await page.locator(`#${id}`).count()) > 0) {
      await enterValue(page, id, field, values[field.name] ?? usualValue(field, now), now);
    }
  }
}

/** Files a case of a definition, and returns its number. */
export async function file(page, login, { kind, definition }, values, now) {
  await enter(page, login, `/launch/${kind}`);
  const asked = definition.form.filter((f) => !f.at);
  await page.locator(".form-submit").waitFor();
  await fill(page, asked, values, now);
  await page.locator(".form-submit button[type=submit]:not([aria-disabled=true])").click();
  await page.waitForURL("**/cases/*");
  return new URL(page.url()).pathname.split("/").pop();
}

/** Opens a stage that can begin at any time. */
export async function begin(page, login, number, title) {
  await enter(page, login, `/cases/${number}`);
  await pressMore(page, title);
  await page.locator(".ant-drawer-open form.act").waitFor();
}

/** Repeats an action until an element has a state, and reports whether it came to that. */
function repeatUntil(element, state, action) {
  const attempt = async () => {
    await action();
    return element.waitFor({ state, timeout: 8000 }).then(
      () => true,
      () => false,
    );
  };
  return soon(attempt, 45_000);
}

/** Gives an answer to a task, with `fields` filled in and nothing else that the answer does not need. */
export async function answer(page, login, task, { label, needs }, { fields, values, now }) {
  const form = page.locator(".ant-drawer-open form.act");
  const radio = form.locator("label.answer", { has: page.getByText(label, { exact: true }) });
  // The drawer of the answer before may still be closing, which takes the task out of the address.
  const open = () => enter(page, login, `/cases/${task.case}?act=${task.id}`);
  assert.ok(await repeatUntil(form.locator("#answers"), "visible", open), "the form does not open");
  if ((await radio.getAttribute("data-chosen")) !== "true") {
    await radio.click();
  }

  if (needs.form || needs.opens) {
    await form.locator(".edited-form").waitFor({ state: "attached" });
    await fill(page, fields, values, now);
  }
  if (needs.target) {
    await form.locator("#target").click();
    await chooseFirst(page, form.locator("#target"), needs.to?.least || 1);
  }
  if (needs.opinion) {
    await form.locator(".act-answer textarea").fill("情况属实。");
  }
  if (needs.attachment) {
    await upload(form.locator("[aria-labelledby=act-files]"));
  }
  // A form is not sent while it still shows the findings of its last check.
  const send = () => form.locator("button[type=submit]").evaluateAll(([button]) => button?.click());
  await form.locator("button[type=submit]").click();
  const isSent = await form.waitFor({ state: "detached", timeout: 8000 }).then(
    () => true,
    () => repeatUntil(form, "detached", send),
  );
  if (!isSent) {
    assert.fail(`the form stays open: ${await form.locator(".act-foot").textContent()}`);
  }
}

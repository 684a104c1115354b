// What is typed or pasted stays what it is: half a day, a padded name, and a count that is returned.
import assert from "node:assert/strict";
import { it } from "node:test";
import { enter, serving, shot } from "./browser.mjs";
import { Play } from "./play.mjs";

let play;
const at = serving(async (url) => {
  play = new Play(url);
});

const secretary = "sq0101.jing";
const office = "jd01.dang";

async function openTask(page, number) {
  await enter(page, secretary, `/cases/${number}`);
  await page
    .locator(".actions")
    .getByRole("button", { name: /^办理：/ })
    .click();
}

const chooseResult = (page) => page.locator(".act-answer").getByText("登记选举结果").first().click();

async function submit(page) {
  await page.locator(".act-buttons .ant-btn-primary").click();
  await page.locator(".act").waitFor({ state: "detached" });
}

it("joins padded names, refuses half a person, and keeps a returned count", () =>
  at.visit("wide", async (page) => {
    const filed = { term: 5, day: "2027-01-20", seats: 3 };
    const { number } = await play.ask(secretary, "POST", "/cases", { kind: "party", form: filed });
    const storedForm = async () => (await play.ask(secretary, "GET", `/cases/${number}`)).filing.form;
    await play.answer(office, number, "reply", "agree", { form: { ...filed, departments: ["XW-JW"] } });

    await openTask(page, number);
    await page.locator("#f_people").fill("1.\t殷书香\n2.\t田大为\n3.\t白　雪\n4.\t孟凡军");
    await page.locator("#f_people").blur();
    assert.equal(await page.locator("#f_people").inputValue(), "殷书香、田大为、白雪、孟凡军");
    await submit(page);
    assert.deepEqual((await storedForm()).people, ["殷书香", "田大为", "白雪", "孟凡军"]);

    await play.answer("jw.cao", number, "vetting", "agree");
    await play.answer(office, number, "approve", "agree");
    await play.comes(secretary, number, "meeting");

    await openTask(page, number);
    await page.locator("#f_votes_3_for").waitFor();
    const count = { due: 40, present: 36, issued: 36, returned: 36 };
    const votes = { votes_0_for: 34, votes_1_for: 30, votes_2_for: 25, votes_3_for: 15 };
    for (const [field, typed] of Object.entries({ ...count, ...votes })) {
      await page.locator(`#f_${field}`).fill(String(typed));
    }
    await chooseResult(page);
    const sheet = { name: "计票单.txt", mimeType: "text/plain", buffer: Buffer.from("计票") };
    await page.locator(".act input[type=file]").setInputFiles(sheet);
    await page.getByText(sheet.name).first().waitFor();

    for (const [field, right] of [
      ["due", "40"],
      ["votes_3_for", "15"],
    ]) {
      const input = page.locator(`#f_${field}`);
      await input.fill("");
      await input.pressSequentially(`${right}.5`);
      await page.locator(".act-buttons .ant-btn-primary").click();
      await page.getByText(`“${right}.5”：请填写整数`).waitFor();
      assert.equal(await input.inputValue(), `${right}.5`);
      await shot(page, `values-${field}`);
      await input.fill(right);
    }
    await page
      .getByText(/殷书香.*当选/)
      .first()
      .waitFor();
    await submit(page);

    await play.answer(office, number, "recheck", "object", { opinion: "孟凡军的票登错了。" });
    await openTask(page, number);
    await page.locator(".act").getByText(sheet.name).last().waitFor();
    assert.equal(await page.locator("#f_due").inputValue(), "40");
    assert.equal(await page.locator("#f_votes_3_for").inputValue(), "15");
    await shot(page, "values-returned");
    await page.locator("#f_votes_3_for").fill("16");
    await chooseResult(page);
    await submit(page);
    assert.deepEqual(
      (await storedForm()).votes.map((vote) => vote.for),
      [34, 30, 25, 16],
    );
  }));

it("keeps half a day of work in its field, and says why it is refused", () =>
  at.visit("wide", async (page) => {
    await enter(page, "tjj.sun", "/launch/admission");
    const workload = page.locator("#f_person_days");
    await workload.pressSequentially("0.5");
    await workload.blur();

    await page.getByText("请填写整数", { exact: true }).waitFor();
    assert.equal(await workload.inputValue(), "0.5");
    await shot(page, "values-half-day");
  }));

// The preview of an import: an office's own table goes in as it is, and what is wrong is put right on the page.
import assert from "node:assert/strict";
import { fileURLToPath } from "node:url";
import { it } from "node:test";
import { choose, enter, serving, shot, told } from "./browser.mjs";
import { organiser, Vote } from "./vote.mjs";

const at = serving();

const fromRoot = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));

/** Returns an XML spreadsheet with these sheets, whose rows are values with commas between them. */
function workbook(sheets) {
  const cell = (text) => `<Cell><Data ss:Type="String">${text}</Data></Cell>`;
  const row = (line) => `<Row>${line.split(",").map(cell).join("")}</Row>`;
  const sheet = ([name, lines]) => `<Worksheet ss:Name="${name}"><Table>${lines.map(row).join("")}</Table></Worksheet>`;
  const space = "urn:schemas-microsoft-com:office:spreadsheet";
  const body = Object.entries(sheets).map(sheet).join("");
  const xml = `<?xml version="1.0"?><Workbook xmlns="${space}" xmlns:ss="${space}">${body}</Workbook>`;
  return { name: "分期.xml", mimeType: "text/xml", buffer: Buffer.from(xml) };
}

/** Waits for the end of an import. The message alone may still be that of the test before, whose page is kept. */
async function imported(page, version) {
  await page.getByRole("heading", { name: /^核对：/ }).waitFor({ state: "detached" });
  await page.getByRole("heading", { name: `第 ${version} 版` }).waitFor();
  await told(page, `已导入为第 ${version} 版`);
}

for (const size of ["wide", "phone"]) {
  it(`corrects a roll in its preview, and remembers what a column means (${size})`, async () => {
    const vote = new Vote(at.url);
    await vote.propose();
    const rows = ["1,101,80,陈一,82,", "1,102,80,林二,八十二,", "1,103,80,周三,82,已过户", "1,104,80,吴四,82,周末在家"];
    const head = size === "wide" ? "丈量" : "丈量数"; // the unit remembers the other one
    const buffer = Buffer.from([`楼栋,房号,建筑面积,业主,${head},备注`, ...rows].join("\n"));
    const own = { name: "丈量.csv", mimeType: "text/csv", buffer };
    await at.visit(size, async (page) => {
      await enter(page, organiser, `/polls/${vote.number}?tab=roll`);
      await page.getByLabel("清册文件").setInputFiles(fromRoot("test/tables/testdata/ordinary/o01-property-list.xlsx"));
      await page.getByText("可用 48 行，合计 48 票，4,844.64 平方米").waitFor();
      await shot(page, `import-ordinary-${size}`);
      await choose(page, page.getByRole("combobox", { name: /钥匙在物业/ }), "标出相关行，逐行核对");
      await page.getByLabel("仅显示待核对行").check();
      assert.equal(await page.locator(".import-grid tbody tr").count(), 3);

      await page.getByLabel("清册文件").setInputFiles(own);
      await page.getByText("有 1 处待您确认").waitFor();
      await shot(page, `import-asking-${size}`);
      await page.getByLabel("导入第 4 行").click();
      await page.getByText("可用 3 行，合计 3 票，240.00 平方米").waitFor();
      await choose(page, page.getByLabel(`“${head}”导入为`), "建筑面积（平方米）");
      await page.getByText("有 1 行无法导入").waitFor();
      await page.getByRole("button", { name: /^修改第 3 行的丈量/ }).click();
      await page.keyboard.type("82.5");
      await shot(page, `import-editing-${size}`);
      await page.keyboard.press("Enter");
      await page.getByText("可用 3 行，合计 3 票，246.50 平方米").waitFor();
      // Chosen again with a new row at the top, the edits follow their rows. That of a deleted row is listed.
      const again = (lines) => ({
        ...own,
        buffer: Buffer.from([`楼栋,房号,建筑面积,业主,${head},备注`, ...lines].join("\n")),
      });
      await page.getByLabel("清册文件").setInputFiles(again(["2,101,80,郑五,82,", ...rows]));
      await page.getByText("可用 4 行，合计 4 票，328.50 平方米").waitFor();
      await page.locator(".import-subtotals li", { hasText: "2：1 处，82.00 m²" }).waitFor();
      await page.getByLabel("清册文件").setInputFiles(again(rows.toSpliced(2, 1)));
      await page.getByText("第 5 行（1，103，80，周三）不导入").waitFor();
      await choose(page, page.getByRole("combobox", { name: /周末在家/ }), "无需核对");
      await page.getByText("待核对，已在表中标出").waitFor({ state: "hidden" });
      await page.getByRole("button", { name: "确认导入 3 行" }).click();
      await imported(page, 1);

      await page.getByLabel("清册文件").setInputFiles(own);
      await page.locator(".import-bad .import-marked", { hasText: "八十二" }).waitFor();

      // A sheet that is not understood removes nothing until the user says so.
      const sheets = { 一期: ["楼栋,房号,建筑面积,业主", "1,101,82,陈一"], 二期: ["LD,FH,MJ,XM", "1,104,82,吴四"] };
      await page.getByLabel("清册文件").setInputFiles(workbook(sheets));
      const confirm = page.getByRole("button", { name: "确认导入 1 行" });
      await confirm.waitFor();
      assert.equal(await page.getByLabel("更正说明").isDisabled(), true);
      await page.getByLabel(/忽略这些行/).check();
      await shot(page, `import-unread-${size}`);
      await page.getByLabel("更正说明").fill("二期另行表决");
      await confirm.click();
      await imported(page, 2);
    });
  });

  it(`shows the posts that a staff table gives (${size})`, () =>
    at.visit(size, async (page) => {
      await enter(page, "admin.shui", "/admin/staff");
      await page.getByLabel("人员表文件").setInputFiles(fromRoot("internal/staff/testdata/staff-as-written.xlsx"));
      await page.getByRole("columnheader", { name: "导入后的岗位" }).waitFor();
      await shot(page, `import-staff-${size}`);
    }));
}

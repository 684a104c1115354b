// Finds things on the page of a case.

/** Opens 更多 unless it is open, and returns one of its entries. */
export async function moreButton(page, name) {
  const more = page.locator(".case-head").getByRole("button", { name: "更多" });
  if ((await more.getAttribute("aria-expanded")) !== "true") {
    await more.click();
  }
  const menu = page.locator(".more-actions").getByRole("menu");
  await menu.waitFor();
  return menu.getByRole("menuitem").filter({ has: page.getByText(name, { exact: true }) });
}

/** Presses an entry of 更多. */
export async function pressMore(page, name) {
  await (await moreButton(page, name)).first().click();
}

/** Presses 更正 or 打印审批表, which a phone has under 更多. */
export async function pressHead(page, name) {
  if (page.viewportSize().width < 768) {
    return pressMore(page, name);
  }
  await page.locator(".case-head").getByRole("button", { name, exact: true }).click();
}

/** Opens a folded line of the tab that is shown, unless it is open, and returns its section. */
export async function unfold(page, title) {
  const fold = page.getByRole("tabpanel").getByRole("region", { name: title, exact: true });
  const line = fold.locator("button.fold-line").first();
  if ((await line.getAttribute("aria-expanded")) !== "true") {
    await line.click();
  }
  return fold;
}

/** Opens the history, with the reminders and system records if `routine` is set, and returns the latest line that has some words. */
export async function recorded(page, words, { routine = false } = {}) {
  await page.getByRole("tab", { name: "流程和记录" }).click();
  await page.getByLabel("显示提醒和系统记录").setChecked(routine);
  const line = page.locator(".case-history .event-body", { hasText: words }).first();
  await line.waitFor();
  return line;
}

/** Unfolds the head's list of those whom the case waits for, and returns the first of their tasks that has some words. */
export async function awaited(page, words) {
  await page.locator(".awaiting-task").first().waitFor({ state: "attached" });
  for (const folded of await page.locator(".awaiting-others details:not([open]) summary").all()) {
    await folded.click();
  }
  return page.locator(".awaiting-task", { hasText: words }).first();
}

/** The rows of 运行监控 whose case number, title or incident's sentence has some words. */
export const opsRow = (page, words) =>
  page.locator(".ops-table tbody tr", { has: page.locator(`.row-link[title*="${words}"]`) });

// Finds things on the page of a case.

/** Opens 更多 unless it is open, and returns one of its buttons. */
export async function moreButton(page, name) {
  const more = page.locator(".case-head").getByRole("button", { name: "更多" });
  if ((await more.getAttribute("aria-expanded")) !== "true") {
    await more.click();
  }
  await page.locator(".more-actions").waitFor();
  return page.locator(".more-actions").getByRole("button", { name, exact: true });
}

/** Presses a button of 更多. */
export async function pressMore(page, name) {
  await (await moreButton(page, name)).first().click();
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

/** Opens the list of those whom the case waits for, and returns the first item that has some words. */
export async function awaited(page, words) {
  await page.getByRole("tab", { name: "详情" }).click();
  return (await unfold(page, "查看和催办")).locator("li", { hasText: words }).first();
}

/** The rows of 运行监控 whose case number, title or incident's sentence has some words. */
export const opsRow = (page, words) =>
  page.locator(".ops-table tbody tr", { has: page.locator(`.row-link[title*="${words}"]`) });

import { expect, test } from "vitest";
import { isWordOnly } from "./printing";

test("only the server's mark makes a page one for Word, and no text of a user", () => {
  expect(isWordOnly('<div class="doc"><div class="limits">请下载</div></div>')).toBe(true);
  expect(isWordOnly('<div class="doc"><p>&lt;div class=&quot;limits&quot;&gt;</p></div>')).toBe(false);
  expect(isWordOnly(undefined)).toBe(false);
});

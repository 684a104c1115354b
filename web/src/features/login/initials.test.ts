import { expect, it } from "vitest";
import { suggestCode } from "./initials";

it.each([
  ["青岚区", "QL"],
  ["云汀市青岚区", "QL"],
  ["浦东新区", "PD"],
  ["市中区", "SZ"],
  ["东区", "DQ"],
  ["瓯海区", "OH"],
  ["武侯区", "WH"],
  ["南明区", "NM"],
  ["临河区东关街道", "DG"],
  ["", ""],
])("suggests a code for %s", (name, code) => {
  expect(suggestCode(name)).toBe(code);
});

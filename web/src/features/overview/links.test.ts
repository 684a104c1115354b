import { expect, it } from "vitest";
import { listLink } from "./links";

it("lists open cases unless a focus says which", () => {
  expect(listLink({ area: undefined })).toBe("/cases?open=true");
  expect(listLink({ area: "XW-01", kind: "consent", segment: "a&b" })).toBe(
    "/cases?open=true&area=XW-01&kind=consent&segment=a%26b",
  );
  expect(listLink({ kind: "consent", focus: "ended" })).toBe("/cases?kind=consent&focus=ended");
});

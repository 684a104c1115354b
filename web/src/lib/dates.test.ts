import { expect, it } from "vitest";
import { parseDay } from "./dates";

it("reads a day as people type it", () => {
  for (const text of ["2027-01-05", "2027-1-5", "2027/1/05", "20270105", "2027年1月5日（周二）", "２０２７．１．５"]) {
    expect(parseDay(text), text).toBe("2027-01-05");
  }
  for (const text of ["2027-02-30", "2027.1.32", "1月5日", "明天", ""]) {
    expect(parseDay(text), text).toBeUndefined();
  }
});

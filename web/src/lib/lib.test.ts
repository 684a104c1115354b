import { describe, expect, it } from "vitest";
import sums from "../../../rules/testdata/money.json";
import {
  addDays,
  clockTime,
  dayOf,
  daysBetween,
  endMoment,
  lastDay,
  longDay,
  moment,
  plainMoment,
  shortDay,
  spansOf,
} from "./dates";
import { fileProblem, formatBytes } from "./files";
import { newKey } from "./ids";
import { formatYuan, parseYuan } from "./money";

describe("the end of a window", () => {
  it.each([
    ["2026-12-29T00:00:00+08:00", "2026年12月28日（周一） 24:00"],
    ["2026-12-29T18:00:00+08:00", "2026年12月29日（周二） 18:00"],
    [undefined, ""],
  ])("%s", (at, text) => expect(endMoment(at)).toBe(text));
});

describe("money", () => {
  it.each(Object.entries(sums.read))("reads %s", (text, fen) => expect(parseYuan(text)).toEqual({ ok: true, fen }));

  it.each(Object.entries(sums.asked))("asks about %s", (text, readings) =>
    expect(parseYuan(text)).toMatchObject({ ok: false, readings }),
  );

  it.each(sums.refused)("refuses %s", (text) => expect(parseYuan(text)).toMatchObject({ ok: false, readings: [] }));

  it.each([
    [0, "0.00"],
    [5, "0.05"],
    [960000, "9,600.00"],
    [123456789, "1,234,567.89"],
    [-150, "-1.50"],
  ])("writes %d", (fen, text) => expect(formatYuan(fen)).toBe(text));

  it("reads back what it writes", () => {
    for (let fen = 0; fen < 100_000_000; fen += 999_331) {
      expect(parseYuan(formatYuan(fen))).toEqual({ ok: true, fen });
    }
  });
});

describe("dates", () => {
  it("carries the weekday", () => {
    expect(shortDay("2026-09-23")).toBe("9月23日（周三）");
    expect(shortDay("2027-05-04")).toBe("2027年5月4日（周二）");
    expect(longDay("2026-09-23")).toBe("2026年9月23日（周三）");
    expect(shortDay("2027-01-04", "2026")).toBe("2027年1月4日（周一）");
    expect(shortDay("2026-01-04", "2026")).toBe("1月4日（周日）");
    expect(longDay("2026-12-20")).toBe("2026年12月20日（周日）");
    expect(shortDay("")).toBe("");
    expect(shortDay("tomorrow")).toBe("");
  });
  it("reads instants in Asia/Shanghai whatever the machine's zone", () => {
    expect(dayOf("2026-09-07T16:00:00Z")).toBe("2026-09-08");
    expect(dayOf("2026-09-07T15:59:59Z")).toBe("2026-09-07");
    expect(clockTime("2026-09-07T01:05:00Z")).toBe("09:05");
    expect(moment("2026-10-12T09:00:00+08:00")).toBe("10月12日（周一） 09:00");
    expect(plainMoment("2027-03-01T16:00:32Z", "2027-03-02T02:00:00Z")).toBe("3月2日 00:00");
    expect(plainMoment("2026-12-31T15:59:59Z", "2026-12-31T16:00:00Z")).toBe("2026年12月31日 23:59");
  });
  it("names the day that ends, not the one that begins", () => {
    expect(lastDay("2026-09-29T00:00:00+08:00")).toBe("2026-09-28");
    expect(lastDay("2026-09-28T10:00:00+08:00")).toBe("2026-09-28");
  });
  it("joins days into spans", () =>
    expect(spansOf(["2026-10-02", "2026-10-01", "2026-10-10"])).toEqual([
      "10月1日（周四）至10月2日（周五）",
      "10月10日（周六）",
    ]));
  it("counts across months", () => {
    expect(addDays("2026-02-28", 1)).toBe("2026-03-01");
    expect(daysBetween("2026-12-31", "2027-01-02")).toBe(2);
    expect(daysBetween("2026-10-02", "2026-10-01")).toBe(-1);
  });
});

describe("files and keys", () => {
  it("refuses what the server would refuse", () => {
    expect(fileProblem(1000)).toBeUndefined();
    expect(fileProblem(21 * 1024 * 1024)).toContain("20 MB");
    expect(fileProblem(0)).toContain("文件内容为空");
  });
  it("writes sizes", () => {
    expect(formatBytes(900)).toBe("900 B");
    expect(formatBytes(1536)).toBe("1.5 KB");
    expect(formatBytes(15 * 1024 * 1024)).toBe("15 MB");
    expect(formatBytes(3.2 * 1024 ** 3)).toBe("3.2 GB");
    expect(formatBytes(5000 * 1024 ** 4)).toBe("5000 TB");
  });
  it("makes keys of the accepted form", () => {
    expect(newKey()).toMatch(/^[A-Za-z0-9_-]{16,64}$/);
    expect(newKey()).not.toBe(newKey());
  });
});

import { describe, expect, it } from "vitest";
import type { PublicForm } from "./api";
import { codeProblem, grouped } from "./code";
import { takeOrientation } from "./exif";
import { check, fill, offered, takesReports } from "./form";

const form: PublicForm = {
  kind: "xw-report",
  name: "我要报事",
  summary: "",
  district: "星梧区",
  notice: { version: 1, text: "" },
  communities: [{ code: "0101", name: "槐荫社区", street: "梧桐里街道" }],
  fields: [
    {
      name: "topic",
      title: "哪一类事",
      type: "choice",
      choices: [
        { title: "路灯", group: "日常" },
        { title: "态度", group: "投诉" },
      ],
    },
    { name: "community", title: "社区", type: "unit" },
    { name: "night", title: "夜里", type: "yes", when: [{ of: "topic", is: ["路灯"] }] },
    { name: "hour", title: "几点", type: "text", most: 2, when: [{ of: "night", is: ["yes"] }] },
    { name: "phone", title: "电话", type: "phone", optional: true, shared: "share" },
    { name: "share", title: "告知", type: "yes", when: [{ of: "topic", is: ["投诉"], not: true }] },
  ],
};
const all = { topic: "路灯", community: "0101", night: true, hour: "九点", phone: "13900000000", share: true };

describe("a form", () => {
  it("shows a complainer his own notice", () => {
    const complaint = { when: [{ of: "topic", is: ["态度"] }], notice: { version: 2, text: "不经过所在的社区" } };
    expect(fill({ ...form, complaint }, { ...all, topic: "态度" }).notice).toBe(complaint.notice);
    expect(fill({ ...form, complaint }, all).notice).toBe(form.notice);
  });

  it("sends what is asked", () => expect(fill(form, { ...all, hour: " 九点 " }).values).toEqual(all));

  it("leaves out what another choice has hidden, and what hangs on that", () =>
    expect(fill(form, { ...all, topic: "态度" }).values).toEqual({
      topic: "态度",
      community: "0101",
      phone: all.phone,
    }));

  it("asks for no consent without a telephone", () =>
    expect(fill(form, { ...all, phone: " " }).asked.map((f) => f.name)).not.toContain("share"));

  it("takes nothing from a draft that is no longer offered", () =>
    expect(check(fill(form, { topic: "旧的", community: "9999", gone: "x" }))).toEqual({
      topic: "请选择「哪一类事」。",
      community: "请选择「社区」。",
    }));

  it("counts characters and digits as the server does", () => {
    expect(check(fill(form, { ...all, hour: "𠮷𠮷", phone: "１３９ 0000-0000" }))).toEqual({});
    expect(Object.keys(check(fill(form, { ...all, hour: "九点半", phone: "1390000" })))).toEqual(["hour", "phone"]);
  });

  it("is headed as a report unless only applications are offered", () => {
    const application = { ...form, application: true };
    expect([undefined, [], [application, form], [application]].map(takesReports)).toEqual([true, true, true, false]);
  });

  it("is chosen by the notice board, as far as that still holds", () => {
    const other = { ...form, kind: "other", communities: [] };
    expect(offered([form, other], "other", "0101")).toEqual([other]);
    expect(offered([form, other], "gone", "0101")).toEqual([form]);
    expect(offered([form, other], null, null)).toHaveLength(2);
  });
});

it("reads a code in any width and spacing", () => {
  expect(codeProblem("１２３４　5678-9012 3456")).toBeUndefined();
  expect(codeProblem("1234")).toContain("已输入 4 位");
  expect(codeProblem("XW-BS-2026-001")).toContain("办件编号");
  expect(grouped("1234567890123456")).toBe("1234 5678 9012 3456");
});

describe("the orientation of a picture", () => {
  const jpeg = (tiff: string) => {
    const hex = `ffd8 ffe00004 0000 ffe1001e 457869660000 ${tiff}`.match(/\w\w/g) ?? [];
    return Uint8Array.from(hex, (byte) => Number.parseInt(byte, 16)).buffer;
  };

  it.each(["4d4d002a00000008 0001 0112000300000001 00060000", "49492a0008000000 0100 1201030001000000 06000000"])(
    "is taken out of %s",
    (tiff) => {
      const head = jpeg(tiff);
      expect([takeOrientation(head), takeOrientation(head)]).toEqual([6, 1]);
    },
  );

  it("is upright where the file is cut off or empty", () =>
    expect([jpeg("4d4d002a0000ffff"), new ArrayBuffer(0)].map(takeOrientation)).toEqual([1, 1]));
});

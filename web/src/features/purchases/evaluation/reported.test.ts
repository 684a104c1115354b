import { expect, it } from "vitest";
import { type Column, columnsOf, fieldsOfRows, rowsOfReport, withJudges, withPasted } from "./reported";

it("pastes a report's table with its headings", () => {
  const table = "供应商\t报价\t总分\r\n甲\t900,000.00\t86.5\r\n乙\t91万\t80\r\n";
  expect(withPasted([{ name: "" }], columnsOf("talks"), 0, table)).toEqual([
    { name: "甲", price: 90_000_000, total: "86.5" },
    { name: "乙", price: 91_000_000, total: "80" },
  ]);
});

it("reads prices in the unit of their heading", () => {
  const pricesOf = (columns: Column[], table: string) => withPasted([], columns, 0, table).map((row) => row.price);
  expect(pricesOf(["name", "price"], "供应商\t最后报价（万元）\n甲\t42.80\n乙\t43万")).toEqual([
    42_800_000, 43_000_000,
  ]);
  expect(pricesOf(["price"], "最后报价（万元）\n42.80")).toEqual([42_800_000]);
});

it("pastes a column into the rows from the chosen one on", () => {
  const rows = [{ name: "甲" }, { name: "乙" }, { name: "丙" }];
  expect(withPasted(rows, ["total", "code"], 1, "80\n75").map((row) => row.total)).toEqual([undefined, "80", "75"]);
});

it("gives an unqualified supplier no offer, and sends no empty row", () => {
  const rows = [
    { name: "甲", proof: "资格证明不全", unqualified: true },
    { name: "乙", price: 100, total: "80" },
  ];
  const { bidders, offers } = fieldsOfRows([...rows, { name: "" }]);
  expect(bidders).toEqual([
    { name: "甲", why: "资格证明不全" },
    { name: "乙", passed: true },
  ]);
  expect(offers).toEqual([rows[1]]);
  expect(rowsOfReport(bidders, offers)).toEqual(rows);
});

it("keeps the representatives when the experts change", () => {
  expect(withJudges([{ name: "王一", expert: true }, { name: "赵三" }], true, ["李二"])).toEqual([
    { name: "李二", expert: true },
    { name: "赵三" },
  ]);
});

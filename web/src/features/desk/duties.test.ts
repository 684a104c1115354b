import { expect, it } from "vitest";
import type { Counts, Duty, TaskRow } from "../../api/types";
import { addDuties, describeTotal, filterDuties, isDuty, isLastOnDesk, mergeRows } from "./duties";

const today = "2027-03-10";
const task = (id: string, day?: string) => ({ task: { id, day } }) as TaskRow;
const duty = (id: string, more: Partial<Duty>) => ({ id, matter: "助餐", title: "支付", ...more }) as Duty;
const duties = [
  duty("door", { optional: true }),
  duty("advance", { day: "2027-01-01", card: "red", payment: { fen: 100, payee: "安康养老" } }),
  duty("acceptance", { day: today, card: "yellow", task: "performance", kind: "small-purchase" }),
];

it("lists duties among the tasks by their days, and in place of the task that includes them", () => {
  const rows = mergeRows([task("bill", "2027-03-01"), task("next", "2027-04-01"), task("performance")], duties, "due");
  expect(rows.map((r) => (isDuty(r) ? r.id : r.task.id))).toEqual(["advance", "bill", "acceptance", "next", "door"]);
});

it("lists a duty after a task that is expected earlier", () => {
  const expected = { task: { id: "count", expected: "2027-03-01" } } as TaskRow;
  const later = duty("notices", { expected: "2027-03-20" });
  expect(mergeRows([expected], [later], "due")).toEqual([expected, later]);
});

it("counts every row below the list, and says which of them nobody waits for", () => {
  const tasks = [..."abcdefg"].map((id) => task(id));
  const amendment = { task: { id: "amend", optional: true } } as TaskRow;
  expect(describeTotal([...tasks, ...duties.slice(1)], "todo")).toBe("共 9 条，已全部显示");
  expect(describeTotal([...tasks, amendment, ...duties], "todo")).toBe("共 11 条，其中 2 条为可选，不计入待办数");
  expect(describeTotal([amendment], "done")).toBe("");
});

it("counts the duties as the menu does", () => {
  const counts = { todo: 3, duties: 1, today: 0, yellow: 0, red: 1, overdue: 9, overdue_of_others: 4 } as Counts;
  expect(addDuties(counts, { tasks: [], duties }, { tasks: [], duties: [duty("late", {})] }, today)).toEqual({
    todo: 4,
    duties: 1,
    today: 1,
    yellow: 1,
    red: 2,
    overdue: 5,
    overdue_of_others: 4,
  });
});

it("filters duties by words and by procedure", () => {
  expect(filterDuties(duties, { text: "助餐 安康" }, today)).toEqual([duties[1]]);
  expect(filterDuties(duties, { kind: "small-purchase" }, today)).toEqual([duties[2]]);
});

it("does not call the desk empty while a duty or a hidden task waits", () => {
  expect(isLastOnDesk({ todo: 1 } as Counts, duties.slice(0, 1))).toBe(true);
  expect(isLastOnDesk({ todo: 1 } as Counts, duties)).toBe(false);
  expect(isLastOnDesk({ todo: 2 } as Counts, [])).toBe(false);
});

const paying = (id: string, more = {}) =>
  ({
    task: { id, case: "XE-1", stage: "pay", sign: "any", state: "open", card: "red", holder: { unit: "01" }, ...more },
  }) as TaskRow;

it("counts a late payment once if a duty stands for its task", () => {
  const own = { tasks: [paying("cashier", { my: true })], duties: [duty("bill", { card: "red", task: "cashier" })] };
  const late = { tasks: [paying("other")], duties: [duty("other bill", { card: "red", task: "other" })] };
  expect(addDuties({ red: 1, overdue: 2, overdue_of_others: 1 } as Counts, own, late, today)).toMatchObject({
    red: 1,
    overdue: 1,
  });
});

it("does not count the user's own late tasks as those of others", () => {
  const none = { tasks: [], duties: [] };
  expect(addDuties({ red: 49, overdue: 49 } as Counts, none, none, today)).toMatchObject({ red: 49, overdue: 0 });
});

it("gives one row to work that either of a unit's posts may do", () => {
  const office = paying("office");
  const own = paying("cashier", { my: true });
  expect(mergeRows([office, paying("cashier")], [], "due")).toEqual([office]);
  expect(mergeRows([paying("cashier", { unmanned: true }), office], [], "due")).toEqual([office]);
  expect(mergeRows([office, own], [], "due")).toEqual([own]);
  for (const other of [{ sign: "all" }, { case: "XE-2" }, { holder: { unit: "02" } }]) {
    expect(mergeRows([office, paying("other", other)], [], "due")).toHaveLength(2);
  }
});

it("lists one duty in place of all the tasks that it answers", () => {
  const meeting = duty("meeting", { tasks: ["a", "b"] });
  expect(mergeRows([task("a"), task("b"), task("c")], [meeting], "due")).toEqual([task("c"), meeting]);
});

it("counts each late case of a duty that answers several", () => {
  const tasks = [paying("a", { my: true }), paying("b", { my: true }), paying("c", { my: true, card: "" })];
  const own = { tasks, duties: [duty("meeting", { card: "red", tasks: ["a", "b", "c"] })] };
  expect(addDuties({ red: 2 } as Counts, own, { tasks: [], duties: [] }, today).red).toBe(2);
});

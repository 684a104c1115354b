import { expect, it } from "vitest";
import type { RollPick } from "../../../api/types";
import { choicesOf, slotsOf, withPastedCounts, withPerson } from "./rows";
import { entriesOf, listedName, meant, personOf, repeatsOf } from "./terms";

it.each([
  ["张三、李四，00012\n王五", [["张三"], ["李四"], ["00012"], ["王五"]]],
  ["葛 成 李　明 张三丰", [["葛成"], ["李明"], ["张三丰"]]],
  ["王芳 （3-1-201） Anna Lee 12", [["王芳 （3-1-201）"], ["Anna Lee"], ["12"]]],
  [" \n", []],
])("splits %j into terms", (text, want) => expect(entriesOf(text, false)).toEqual(want));

it("reads two names on a line as a pair, and a list as single people", () => {
  expect(entriesOf("赵一\t李 明\r\n赵二 12\n赵三、赵四", true)).toEqual([
    ["赵一", "李明"],
    ["赵二", "12"],
    ["赵三"],
    ["赵四"],
  ]);
});

it("takes no row number of a table for a voter's number", () => {
  expect(entriesOf("12\t赵南生\t男\n13\t钱南生\t女", false)).toEqual([["赵南生"], ["钱南生"]]);
  expect(entriesOf("1\t赵一\t李明\n2\t赵二\t王芳", true)).toEqual([
    ["赵一", "李明"],
    ["赵二", "王芳"],
  ]);
});

it("counts how often a name is written", () => {
  expect(repeatsOf("宋选、王芳、王芳", false)).toEqual([
    { terms: ["宋选"], times: 1 },
    { terms: ["王芳"], times: 2 },
  ]);
});

const wang: RollPick = { no: "00001", name: "王芳", group: "1组", sex: "female", namesake: true };

it("never guesses between namesakes, nor from part of a name", () => {
  expect(meant({ term: "王芳", exact: [wang, { ...wang, no: "00002" }], similar: [] })).toBeUndefined();
  expect(meant({ term: "芳", exact: [], similar: [wang] })).toBeUndefined();
  expect(meant({ term: "1", exact: [wang], similar: [] })).toBe(wang);
  expect(listedName(wang)).toBe("王芳（00001）");
  expect(listedName({ ...wang, no: "" })).toBe("王芳（1组）");
});

it("fills a row with what the schema has", () => {
  const nominee = { properties: { name: {}, no: {}, sex: {}, hukou: {}, office: {} } };
  const proxy = { properties: { voter: {}, voter_no: {}, agent: {}, agent_no: {} } };
  const filled = (schema: typeof nominee | typeof proxy) =>
    slotsOf(schema).reduce((row, slot) => withPerson(row, slot, wang, schema), {});
  expect(filled(nominee)).toEqual({ name: "王芳", no: "00001", sex: "female" });
  expect(filled(proxy)).toEqual({ voter: "王芳", voter_no: "00001", agent: "王芳", agent_no: "00001" });
  expect(withPerson(filled(nominee), { name: "name", no: "no" }, { name: "李四" }, nominee).no).toBeUndefined();
});

it("offers each person once, and namesakes with their numbers", () => {
  const people = [{ name: "王芳", no: "1" }, { name: "王芳", no: "00002" }, { name: "李四" }];
  const offered = choicesOf("people+elected+missing", { people }, { elected: [{ name: "李四" }, { name: "丙" }] });
  expect(offered.map((c) => c.name)).toEqual(["王芳（00001）", "王芳（00002）", "李四", "丙"]);
});

it("offers from a count only those with a majority", () => {
  const votes = [{ name: "丁一", for: 24 }, { name: "于二", for: 23 }, { name: "王三" }];
  expect(choicesOf("votes", { votes, present: 46 }, {}).map((c) => c.name)).toEqual(["丁一", "王三"]);
});

it.each([
  "王芳\t12\t李明\t34",
  "00012\t王芳\t00034\t李明",
  "12\t王芳\t34\t李明\t",
  "受托人\t编号\t委托人\t编号\n李明\t34\t王芳\t12",
  "委托人姓名\t受托人姓名\t委托人编号\t受托人编号\n王芳\t李明\t12\t34",
  "1\t王芳\t00012\t李明\t00034\t13800000000\r\n",
  "序号\t委托人\t委托人的名单编号\t受托人\t受托人的名单编号\n1\t王芳\t12\t李明\t34",
  "序号\t编号\t委托人\t编号\t受托人\t年龄\n1\t12\t王芳\t34\t李明\t45",
])("keeps each voter's number in the table of proxies %j", (text) => {
  expect(entriesOf(text, true)).toEqual([["王芳（00012）", "李明（00034）"]]);
});

it.each([
  "1\t赵一\t3\t李明\n2\t钱二\t5\t王芳",
  "7\t赵一\t3\t李明\t4\n9\t钱二\t5\t王芳\t8",
  "委托人\t受托人\t委托书编号\n赵一\t李明\t3\n钱二\t王芳\t5",
  "委托人\t受托人\t编号\n赵一\t李明\t3\n钱二\t王芳\t5",
  "受托人\t委托人\n李明\t赵一\n王芳\t钱二",
  "姓名\t受托人\t配偶姓名\n赵一\t李明\t白雪\n钱二\t王芳\t田大为",
])("guesses neither a number nor the order in the table of proxies %j", (text) => {
  expect(entriesOf(text, true)).toEqual([
    ["赵一", "李明"],
    ["钱二", "王芳"],
  ]);
});

it("takes the first column for row numbers only if it counts in turn", () => {
  expect(entriesOf("12\t李明\n47\t王芳", true)).toEqual([
    ["12", "李明"],
    ["47", "王芳"],
  ]);
  expect(entriesOf("12\t李明\n13\t王芳", true)).toEqual([["李明"], ["王芳"]]);
});

it.each(["1、白雪、田大为", "12、白雪 13、田大为"])("takes the numbers of the single line %j for numbering", (text) => {
  expect(entriesOf(text, false).flat()).toEqual(["白雪", "田大为"]);
});

it("keeps a number that only a namesake has", () => {
  expect(entriesOf("委托人\t编号\t受托人\t编号\n王芳\t12\t李明\t\n赵一\t\t赵二\t", true)).toEqual([
    ["王芳（00012）", "李明"],
    ["赵一", "赵二"],
  ]);
});

it("keeps a number that stands for one of the two people, and no row number", () => {
  expect(entriesOf("赵二\t12", true)).toEqual([["赵二", "12"]]);
  expect(entriesOf("赵一\t12\n赵二\t13\n赵三\t李明", true).map((pair) => pair[1])).toEqual(["12", "13", "李明"]);
  expect(entriesOf("00012\t李明", true)).toEqual([["00012", "李明"]]);
  expect(entriesOf("1\t赵一\n2\t赵二", true)).toEqual([["赵一"], ["赵二"]]);
});

it("puts the number of a person whom no roll identifies into its own field", () => {
  expect(personOf("王芳（00012）")).toEqual({ name: "王芳", no: "00012" });
  expect(personOf("王芳（3栋）")).toEqual({ name: "王芳（3栋）" });
});

it.each([
  "1、周安生\n2、吴安生\n3、王　安生",
  "1、 周安生\r\n2.吴安生\r\n（3）王 安生\r\n4、",
  "一、周安生\n二、\t吴安生\n③ 王安生",
  "1)\t周安生\n2 吴安生\n3．王安生",
  "1 周安生\n2 吴安生\n3 王　安生",
  "姓名\n7、周安生\n9、吴安生\n12、王安生",
  "1、周安生 2.吴安生，3、王　安生",
  "1、周安生、2、吴安生\n3、王安生",
  "1、周安生、2、吴安生、3、王　安生",
])("takes no number of the list %j for a roll number", (text) => {
  expect(entriesOf(text, false)).toEqual([["周安生"], ["吴安生"], ["王安生"]]);
});

it.each(["1、赵一 李明\n2、赵二\t王　小芳", "1 赵一 李明\n2 赵二 王小芳", "1、赵一 李明、2、赵二 王小芳"])(
  "reads the numbered list of proxies %j",
  (text) => {
    expect(entriesOf(text, true)).toEqual([
      ["赵一", "李明"],
      ["赵二", "王小芳"],
    ]);
  },
);

it.each([
  ["12、", ["12"]],
  ["1、2、3", ["1", "2", "3"]],
  ["1\n2\n3", ["1", "2", "3"]],
  ["12\t13\n14\t15", ["12", "13", "14", "15"]],
  ["12、白雪、47、田大为", ["12", "白雪", "47", "田大为"]],
  ["12、白雪", ["12", "白雪"]],
  ["00012、白雪", ["00012", "白雪"]],
  ["1、00012\n2、47", ["00012", "47"]],
])("keeps the roll numbers in %j", (text, terms) => {
  expect(entriesOf(text, false).flat()).toEqual(terms);
});

it("spreads a pasted column over the rows of a table", () => {
  const rows = [{ for: 1 }, { for: 2 }, { for: 3 }, { for: 4 }];
  expect(withPastedCounts(rows, 1, "for", ["", "30"]).map((row) => row.for)).toEqual([1, undefined, 30, 4]);
});

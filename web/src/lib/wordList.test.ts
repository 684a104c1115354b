import { expect, it } from "vitest";
import { splitAllWords, splitKeywords, splitWords, textOfWords, wordsToBlackOut } from "./wordList";

it("keeps the place of a word that is edited", () => {
  const text = textOfWords(["王芬", "于二", "李四"], "");
  expect(splitWords(text.replace("芬", "芳"))).toEqual(["王芳", "于二", "李四"]);
});

it("reads any separator, and each word once", () => {
  expect(splitWords("丁一，于二 王三\n丁一、")).toEqual(["丁一", "于二", "王三"]);
});

it("leaves a typed separator in the box, and follows a list that has changed elsewhere", () => {
  expect(textOfWords(["丁一"], "丁一、")).toBe("丁一、");
  expect(textOfWords(["于二", "王三"], "丁一、")).toBe("于二、王三");
});

it.each([
  ["柳　青、何国强、吴　敏、郑小红、冯德胜", ["柳青", "何国强", "吴敏", "郑小红", "冯德胜"]],
  ["柳  青 吴\u00a0敏 何国强 王 小 明", ["柳青", "吴敏", "何国强", "王小明"]],
  ["白　雪\t田大为\r\n孟凡军\t\t卢晓东\r\n", ["白雪", "田大为", "孟凡军", "卢晓东"]],
  ["白　雪（女） 王芳（3栋，201） 王芳 （2）", ["白雪（女）", "王芳（3栋，201）", "王芳 （2）"]],
  ["阿依古丽·买买提 迪丽 · 热巴、Anna Lee", ["阿依古丽·买买提", "迪丽·热巴", "Anna Lee"]],
  ["1.\t白　雪\n2．田大为 （3）孟凡军；④卢晓东。", ["白雪", "田大为", "孟凡军", "卢晓东"]],
  ["1\t白　雪\n2\t田大为", ["白雪", "田大为"]],
  ["1、白雪 2、田大为 3、", ["白雪", "田大为"]],
  ["\uf0b7\t白\u200b雪\n• 田大为", ["白雪", "田大为"]],
  ["12345、热线、3.5米、3-1-201", ["12345", "热线", "3.5米", "3-1-201"]],
  ["12、白雪、47、田大为", ["12", "白雪", "47", "田大为"]],
  ["王芳（3栋、李四", ["王芳（3栋", "李四"]],
])("reads the pasted list %j", (text, names) => {
  expect(splitWords(text)).toEqual(names);
  expect(splitWords(names.join("、"))).toEqual(names);
});

it("loses no Chinese character of any text, and returns no empty word", () => {
  const alphabet = [..."白雪王 　\t\n、，（）·1.A"];
  const chinese = (text: string) => text.replace(/[^白雪王]/g, "");
  let seed = 1;
  const draw = () => {
    seed = (seed * 48271) % 2147483647;
    return alphabet[seed % alphabet.length];
  };

  for (let round = 0; round < 400; round++) {
    const text = Array.from({ length: 12 }, draw).join("");
    const words = splitAllWords(text);
    expect(chinese(words.join("")), text).toBe(chinese(text));
    expect(words, text).not.toContain("");
  }
});

it("blacks out each word between spaces, and a spaced-out name as a whole", () => {
  expect(wordsToBlackOut("zhangsan lisi、a@x.com b@y.com、白　雪")).toEqual(
    expect.arrayContaining(["zhangsan", "lisi", "a@x.com", "b@y.com", "白雪"]),
  );
});

it("joins no Latin keywords, and leaves the typed space in their box", () => {
  expect(splitKeywords("APP OA、下载率 APP")).toEqual(["APP", "OA", "下载率"]);
  expect(textOfWords(["APP", "O"], "APP O", splitKeywords)).toBe("APP O");
});

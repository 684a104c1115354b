import { expect, it } from "vitest";
import { splitWords, textOfWords } from "./wordList";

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

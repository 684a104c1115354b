import { renderToStaticMarkup } from "react-dom/server";
import { expect, test, vi } from "vitest";
import type { Board } from "../../api/types";
import { Objections } from "./Objections";

vi.mock("./api", () => ({
  useObjections: () => ({ data: { items: [{ id: "1", who: "", text: "异议", at: "2026-11-10T02:00:00Z" }] } }),
  usePollWrite: () => ({}),
}));

const clerk = { objections: true, object: true };
const answerButton = /<span>答 ?复<\/span>/;

function render(about: "roll" | "result", may: Partial<Board["may"]>) {
  const board = { poll: { number: "BJ-1", roll: 1 }, may } as Board;
  return renderToStaticMarkup(<Objections board={board} about={about} />);
}

test("a clerk registers an objection to the result, and is not offered to answer it", () => {
  const page = render("result", clerk);
  expect(page).toContain("登记异议");
  expect(page).toContain("待组织者答复");
  expect(page).not.toMatch(answerButton);
});

test("a clerk answers objections to the roll, and the organiser those to the result", () => {
  expect(render("roll", clerk)).toMatch(answerButton);
  expect(render("result", { ...clerk, answer: true, choices: true })).toMatch(answerButton);
});

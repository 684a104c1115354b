import { expect, test } from "vitest";
import type { CaseDocument } from "../../api/types";
import { batchesOf, choiceOf, documentPrintPath, fileNameOf } from "./choice";

test("a choice survives the address of the print page", () => {
  const choice = { kind: "election.ballot", cases: ["A-1", "B-2"], id: "1-chair", current: true };
  expect(choiceOf(new URL(documentPrintPath(choice), "http://x").searchParams)).toEqual(choice);
  expect(documentPrintPath({ kind: "k", cases: ["A"], id: "" }, true)).toBe("/print/documents?kind=k&case=A&print=1");
});

test("a download keeps the server's file name", () => {
  expect(fileNameOf(`attachment; filename="__.docx"; filename*=UTF-8''%E9%80%89%E7%A5%A8.docx`)).toBe("选票.docx");
});

test("a case waits for a kind only while it has none of it", () => {
  const of = (number: string, at?: string) => ({ kind: "k", case: number, at }) as CaseDocument;
  const [batch] = batchesOf([of("A", "today"), of("A"), of("B"), of("B")]);
  expect([batch?.ready.map((d) => d.case), batch?.waiting.map((d) => d.case)]).toEqual([["A"], ["B"]]);
});

import { expect, it } from "vitest";
import type { Attachment } from "../../api/types";
import { blankPaper, canReplace, type Details, entryOf, withDetails, withNumber, withOwner } from "./paperEntry";

const files = (id: string) => [{ id } as Attachment];
const details: Details = {
  choice: "yes",
  photos: files("photo"),
  proxy: " 12 ",
  mandate: files("mandate"),
  signedList: files("list"),
  received: "2026-09-20T09:30",
};

function filled(number: string) {
  const paper = withOwner(blankPaper(number));
  return withDetails(paper, paper.id, details);
}

it("sends all that was entered for a voter, however his number is written", () => {
  expect(entryOf(withNumber(filled("16"), "0016"), "yes")).toEqual({
    voter: "0016",
    choice: "yes",
    files: ["photo", "mandate"],
    proxy: "0012",
    signed: "list",
    received: "2026-09-20T09:30:00+08:00",
  });
});

it("gives another number none of it", () => {
  const next = withNumber(filled("0016"), "0024");
  expect(next.choice).toBeUndefined();
  expect(entryOf(next, "no")).toEqual({ voter: "0024", choice: "no", files: [] });
});

it("keeps a photo that was taken before the number is typed", () => {
  expect(withNumber(withNumber(filled(""), "1"), "13").photos).toEqual(details.photos);
});

it("drops a file that arrives after the number has changed", () => {
  const first = filled("0016");
  expect(withDetails(withNumber(first, "0024"), first.id, { mandate: files("late") }).mandate).toEqual([]);
});

it("gives a changed ballot another idempotency key", () => {
  const paper = filled("0016");
  expect(withOwner(paper).key).toBe(paper.key);
  expect(withDetails(paper, paper.id, { choice: "no" }).key).not.toBe(paper.key);
});

it("lets another ballot into the form only if nothing that is typed gets lost", () => {
  const refused = blankPaper("16");
  expect(canReplace(blankPaper(), [])).toBe(true);
  expect(canReplace(blankPaper("17"), [refused])).toBe(false);
  expect(canReplace(refused, [refused])).toBe(true);
  expect(canReplace(withDetails(refused, refused.id, { proxy: "王芳" }), [refused])).toBe(false);
});

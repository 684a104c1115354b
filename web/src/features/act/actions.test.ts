import { expect, it } from "vitest";
import type { ActionOffer } from "../../api/types";
import {
  answersOf,
  defaultInput,
  groupActions,
  isAttachmentOptional,
  isQuick,
  needsOpinion,
  shownInput,
  unreadTasks,
} from "./actions";

const offer = (action: string, task?: string, needs: Partial<ActionOffer["needs"]> = {}): ActionOffer => ({
  action,
  task,
  label: action,
  main: false,
  danger: false,
  allowed: true,
  needs: { opinion: false, attachment: false, target: false, ...needs },
});
const offers = [
  offer("withdraw"),
  offer("answer", "A/2"),
  offer("urge", "A/2"),
  offer("answer", "A/2"),
  offer("answer", "A/3"),
];

it("keeps the answers of one task together and the case last", () => {
  expect(groupActions(offers).map((g) => [g.key, g.answers.length, g.others.length])).toEqual([
    ["A/2", 2, 1],
    ["A/3", 1, 0],
    ["", 0, 1],
  ]);
  expect(answersOf(offers, "A/2")).toHaveLength(2);
});

it("calls an attachment optional only if no answer needs one", () => {
  const plain = offer("answer", "A/2");
  expect(isAttachmentOptional([plain])).toBe(true);
  expect(isAttachmentOptional([plain, offer("answer", "A/2", { attachment: true })])).toBe(false);
});

it("does at once only what decides nothing and asks nothing", () => {
  expect(isQuick(offer("amend", "A/2"))).toBe(true);
  expect(isQuick(offer("amend", "A/2", { opinion: true }))).toBe(false);
  expect(isQuick(offer("withdraw"))).toBe(false);
});

it("makes the choice where there is none, and begins with a display that is long enough", () => {
  const one = { notice: "n1", title: "清册公示", until: "2026-09-12" };
  expect(defaultInput(offer("republish", undefined, { notice: [one], least: 15 }))).toEqual({ notice: "n1", days: 15 });
  expect(defaultInput(offer("republish", undefined, { notice: [one, { ...one, notice: "n2" }] }))).toEqual({});
  expect(defaultInput(offer("withdraw"))).toEqual({});
});

it("says whether an opinion is needed only if all answers agree", () => {
  const [free, reasoned] = [offer("answer", "t"), offer("answer", "t", { opinion: true })];
  expect([[free], [reasoned], [free, reasoned]].map(needsOpinion)).toEqual([false, true, undefined]);
});

it("reads only the task that is shown, and not one that its answer has opened", () => {
  const offers = [offer("read", "t1"), offer("answer", "t1"), offer("read", "t2"), offer("read")];
  expect(unreadTasks(offers)).toEqual(["t1", "t2"]);
  expect(unreadTasks(offers, "t1")).toEqual(["t1"]);
  expect(unreadTasks([offer("read", "t2")], "t1")).toEqual([]);
});

it("sends only the choices that the chosen answer shows", () => {
  const target = { unit: "0101" };
  const input = { target, return_to: "review", mode: "rerun" as const, days: 3, join: "XW-1" };

  expect(shownInput(offer("answer"), input)).toEqual({});
  expect(shownInput(offer("answer", "A/2", { target: true }), input)).toEqual({ target });
  expect(shownInput(offer("extend", "A/2", { days: 5 }), input)).toEqual({ days: 3 });
});

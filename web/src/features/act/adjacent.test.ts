import { beforeEach, expect, it, vi } from "vitest";
import { ApiError } from "../../api/errors";
import type { ActionOffer, CaseDetail, CaseGraph, Me, Task } from "../../api/types";
import { findApproval, planSignatures } from "./adjacent";
import { signOnward } from "./signOnward";

const send = vi.fn<(offer: ActionOffer) => Promise<unknown>>();
beforeEach(() => void send.mockReset());

const roles = ["secretary", "director", "clerk"];
const me = { user: { id: "li" }, posts: roles.map((role) => ({ unit: "0101", role })) } as Me;
const stage = (name: string, next?: string, option = {}, more = {}) => ({
  name,
  title: name,
  seat: { role: name, where: "initiator" },
  // biome-ignore lint/suspicious/noThenProperty: the API names the following stages so
  options: [{ answer: "agree", label: "同意", effect: "forward", consents: true, then: next && [next], ...option }],
  ...more,
});
const task = (name: string, more = {}) =>
  ({
    id: name,
    stage: name,
    title: name,
    my: true,
    state: "open",
    holder: { unit: "0101", role: name },
    ...more,
  }) as Task;
const agree = (name: string) =>
  ({ action: "answer", answer: "agree", label: "同意", task: name, allowed: true, needs: {} }) as ActionOffer;
const chain = [stage("secretary", "director"), stage("director", "clerk"), stage("clerk", "street"), stage("street")];
const caseWith = (tasks: Task[], stages: object[] = chain, form = {}) =>
  ({
    case: { number: "1", unit: "0101" },
    procedure: { stages },
    filing: { form },
    tasks,
    actions: tasks.map((t) => agree(t.id)),
  }) as unknown as CaseDetail;
const first = task("secretary");
const planned = (detail: CaseDetail, graph?: CaseGraph) =>
  planSignatures(detail, agree("secretary"), me, graph).map((s) => s.stage);

it("follows the stages that the user holds", () => {
  expect(planned(caseWith([first]))).toEqual(["director", "clerk"]);
  expect(planned(caseWith([task("secretary", { for: "王五" })]))).toEqual([]);
  expect(planSignatures(caseWith([first]), { ...agree("secretary"), answer: "object" }, me)).toEqual([]);
});

it("ends before a stage that asks for more than consent", () => {
  const before = (second: object) => planned(caseWith([first], [stage("secretary", "director"), second]));
  expect(before(stage("director"))).toEqual(["director"]);
  for (const option of [{ opinion: true }, { attachment: true }, { pays: true }]) {
    expect(before(stage("director", undefined, option))).toEqual([]);
  }
  expect(before(stage("director", undefined, {}, { corrects: true }))).toEqual([]);
});

it("takes the server's word for what consents, whatever the label and the code", () => {
  const before = (option: object) =>
    planned(caseWith([first], [stage("secretary", "director"), stage("director", undefined, option)]));
  expect(before({ answer: "granted", label: "照准" })).toEqual(["director"]);
  expect(before({ consents: undefined })).toEqual([]);
});

it("takes own tasks that are open beside it, and does not pass those of others", () => {
  const stages = [stage("secretary", "clerk"), stage("director", "clerk"), stage("clerk")];
  expect(planned(caseWith([first, task("director")], stages))).toEqual(["director", "clerk"]);
  expect(planned(caseWith([first, task("director", { my: false })], stages))).toEqual([]);
});

it("reads a stage with a condition from the graph of the case", () => {
  const detail = caseWith([first], [stage("secretary"), stage("director")]);
  const graph = (when?: string) =>
    ({
      steps: [
        { id: "a", stages: ["secretary"] },
        { id: "b", stages: ["director"], when },
        { id: "c", kind: "end" },
      ],
      edges: ["b", "c"].map((to) => ({ from: "a", to })),
    }) as CaseGraph;
  expect(planned(detail, graph())).toEqual(["director"]);
  expect(planned(detail, graph("超过 2000 元的"))).toEqual([]);
});

it("takes a branch of a definition for certain only if the case has no way around it", () => {
  const detail = caseWith([first], [stage("secretary"), stage("director")]);
  const graph = (...ways: string[]) =>
    ({
      steps: [
        { id: "a", stages: ["secretary"] },
        { id: "b", stages: ["director"], line: "director", when: "超过 2000 元的" },
        { id: "refused", kind: "end", exception: true },
        { id: "done", kind: "end" },
      ],
      edges: ways.map((to) => ({ from: "a", to })),
    }) as CaseGraph;
  expect(planned(detail, graph("b", "refused"))).toEqual(["director"]);
  expect(planned(detail, graph("b", "refused", "done"))).toEqual([]);
});

/** Plans from the stage of the filer's direct leader, which the user holds in his only post, to a stage with a seat. */
function planAsLeader(seat: object, { post = {}, held = {}, filedAs = "clerk" }) {
  const direct = { role: "street.head", where: "initiator", leader: "office" };
  const stages = [stage("secretary", "next", {}, { seat: direct }), stage("next", undefined, {}, { seat })];
  const detail = caseWith([task("secretary", held)], stages);
  detail.case.initiator_role = filedAs;
  const leader = { ...me, posts: [{ unit: "0101", role: "secretary", ...post }] } as Me;
  return planSignatures(detail, agree("secretary"), leader).map((s) => s.post.role);
}

it("knows that a direct leader who heads no office is also the superior", () => {
  const superior = { role: "street.head", where: "initiator", leader: "superior" };
  expect(planAsLeader(superior, {})).toEqual(["secretary"]);
  const post = { heads_office: true };
  expect(planAsLeader(superior, { post })).toEqual(["secretary"]); // an office head would be asked by name
  expect(planAsLeader(superior, { post, held: { holder: { ...first.holder, user: "li" } } })).toEqual([]);
  expect(planAsLeader(superior, { held: { seat: {} } })).toEqual([]);
});

it("knows that the other leader stands in for a head who has filed the case", () => {
  const head = { role: "street.head", where: "initiator" };
  expect(planAsLeader(head, { filedAs: "street.head" })).toEqual(["secretary"]);
  expect(planAsLeader(head, {})).toEqual([]);
  expect(planAsLeader({ ...head, where: "streets" }, { filedAs: "street.head" })).toEqual([]); // his post is in no street
  expect(planAsLeader({ ...head, role: "clerk" }, {})).toEqual([]);
});

it("does not take somebody who stands in from the street for the filer's superior", () => {
  const superior = { role: "street.head", where: "streets", leader: "superior" };
  const post = { unit: "01", role: "street.office" };
  expect(planAsLeader(superior, { post, held: { holder: post } })).toEqual([post.role]);
  expect(planAsLeader(superior, { post, held: { holder: post, recused: {} } })).toEqual([]);
});

it("does not give the head a stage that may go to a named superior", () => {
  const seat = { role: "director", where: "initiator", leader: "superior" };
  const stages = [stage("secretary", "director"), stage("director", undefined, {}, { seat })];
  expect(planned(caseWith([first], stages))).toEqual([]);
});

it("includes a stage of the user's office", () => {
  const seat = { role: "office.street.党政办", where: "streets" };
  expect(planAsLeader(seat, { post: { office: "党政办公室" } })).toEqual([seat.role]);
  expect(planAsLeader(seat, { post: { office: "民政科" } })).toEqual([]);
});

it("finds the approval that one tap can give", () => {
  const consent = agree("secretary");
  const find = (t: Task, offer = consent) => findApproval(caseWith([t]), [{ ...consent, answer: "object" }, offer]);
  expect(find(first)).toBe(consent);
  expect(find(first, { ...consent, allowed: false })).toBeUndefined();
  expect(find(first, { ...consent, needs: { ...consent.needs, form: true } })).toBeUndefined();
  expect(find(task("secretary", { sign: "quorum" }))).toBeUndefined();
  expect(find(task("secretary", { holder: { role: "vote.witness" } }))).toBeUndefined();
});

function signAfter(...states: CaseDetail[]) {
  const readCase = async () => states.shift() ?? caseWith([]);
  const seen = caseWith([first]);
  return signOnward(planSignatures(seen, agree("secretary"), me), seen, first, { readCase, send });
}

it("sends each answer by itself", async () => {
  expect(await signAfter(caseWith([task("director")]), caseWith([task("clerk")]))).toEqual({ signed: roles });
  expect(send.mock.calls.map(([offer]) => offer.task)).toEqual(["director", "clerk"]);
});

it("stops at the first refusal", async () => {
  send.mockRejectedValueOnce(new ApiError(403, "recused", "您应当回避。"));
  const { signed, stopped } = await signAfter(caseWith([task("director")]), caseWith([task("clerk")]));
  expect([signed, stopped, send.mock.calls.length]).toEqual([["secretary"], expect.stringContaining("应当回避"), 1]);
});

it.each([
  ["another stage", caseWith([task("clerk")])],
  ["another holder", caseWith([task("director", { my: false })])],
  ["another post", caseWith([task("director", { holder: { unit: "0102", role: "director" } })])],
  ["a changed form", caseWith([task("director")], chain, { total: 1 })],
  ["a new warning", caseWith([task("director", { brief: { findings: [{ level: "warn", message: "超出预算" }] } })])],
])("signs nothing after %s", async (_, now) => {
  expect((await signAfter(now)).stopped).toContain("未能一并办理");
  expect(send).not.toHaveBeenCalled();
});

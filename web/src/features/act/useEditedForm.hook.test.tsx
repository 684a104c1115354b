import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { useState } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { CaseDetail, Me } from "../../api/types";
import { MeContext } from "../../app/session";
import { afterCheck, type Proposals, withOutdated } from "../../lib/typing";
import * as typingHooks from "../../lib/useTyping";
import { useEditedForm } from "./useEditedForm";

type Edited = ReturnType<typeof useEditedForm>;

interface Page {
  edited: Edited;
  check: (proposed: Proposals, outdated?: string[]) => void;
  setDay: (day: string) => void;
  decide: (answer: string) => void;
}

const me = { user: { id: "li" }, posts: [], now: "2026-11-10T09:00:00+08:00" } as unknown as Me;
const stored = { start: "2026-11-01", end: "2027-10-31" };

beforeEach(() => {
  vi.stubGlobal("sessionStorage", { getItem: () => null });
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

/** Renders the form of a task once for each step, and returns it as the last step has left it. */
function formAfter(steps: ((page: Page) => void)[], kept?: object): Edited | undefined {
  const detail = {
    procedure: { stages: [{ name: "sign", asks: ["count"] }] },
    filing: { form: stored, schema: { properties: { start: {}, end: {}, signed: {}, count: {} } }, ui: {} },
    tasks: [{ id: "t1", stage: "sign", kept: kept && { form: kept } }],
  } as unknown as CaseDetail;
  const proposals = vi.spyOn(typingHooks, "useProposals");
  let edited: Edited | undefined;

  function Form() {
    const [done, setDone] = useState(0);
    const [day, setDay] = useState<string>();
    const [decision, decide] = useState<string>();
    edited = useEditedForm(detail, detail.tasks[0], true, day, decision);

    const check: Page["check"] = (proposed, outdated = []) =>
      proposals.mock.lastCall?.[0].update((now) => afterCheck(withOutdated(now, outdated), proposed));
    const step = steps[done];
    if (step) {
      step({ edited, check, setDay, decide });
      setDone(done + 1);
    }
    return null;
  }

  renderToStaticMarkup(
    <QueryClientProvider client={new QueryClient()}>
      <MeContext.Provider value={me}>
        <Form />
      </MeContext.Provider>
    </QueryClientProvider>,
  );
  return edited;
}

const overtake = ({ check }: Page) => check({ start: "2026-11-10", end: stored.end }, ["start", "end"]);

it("returns to the stored term when the step gets an earlier day", () => {
  expect(formAfter([overtake])?.form.start).toBe("2026-11-10");
  expect(formAfter([overtake, ({ setDay }) => setDay("2026-10-28")])?.form).toEqual(stored);
});

it("keeps the proposals that hold no day when the step gets an earlier day", () => {
  const offers = [{ name: "甲", price: 90_000_00 }];
  const edited = formAfter([
    ({ check }) => check({ offers, signed: "2026-11-10", parts: [{ day: "2027-11-09" }] }),
    (page) => page.edited.setForm({ ...page.edited.form, count: 3 }),
    ({ setDay }) => setDay("2026-10-28"),
  ]);
  expect(edited?.form).toEqual({ ...stored, offers, count: 3 });
});

it("calls a field outdated only if it is not typed and differs from the stored one", () => {
  expect(formAfter([overtake])?.outdated).toEqual(["start"]);

  const mistype = ({ edited }: Page) => edited.setForm({ ...edited.form, start: "2025-11-12" });
  expect(formAfter([mistype, overtake])?.outdated).toEqual([]);
});

it("keeps the values of an earlier attempt, and names its days until they are changed", () => {
  const kept = { ...stored, signed: "2026-09-20", count: 40 };
  expect(formAfter([], kept)).toMatchObject({ form: kept, keptDays: ["signed"] });

  const correct = ({ edited }: Page) => edited.setForm({ ...edited.form, signed: "2026-11-09" });
  expect(formAfter([correct], kept)?.keptDays).toEqual([]);
});

it("waits for the first check only if a draft is restored", () => {
  expect(formAfter([])?.isRestoring).toBe(false);

  const draft = JSON.stringify({ typed: { count: 3 } });
  vi.stubGlobal("sessionStorage", { getItem: (key: string) => (key.startsWith("correction:") ? null : draft) });
  expect(formAfter([])).toMatchObject({ form: { count: 3 }, isRestoring: true });
});

it("does not take a proposal as emptied that the chosen answer hides", () => {
  const edited = formAfter([
    ({ check }) => check({ signed: "2026-11-10" }),
    ({ decide }) => decide("agree"),
    (page) => page.edited.setForm({ ...page.edited.form, count: 2 }),
    ({ decide }) => decide("agree_if"),
  ]);
  expect(edited?.form).toEqual({ ...stored, signed: "2026-11-10", count: 2 });
});

it("is not ready to be sent until the check of what was typed has answered", () => {
  const type = ({ edited }: Page) => edited.setForm({ ...edited.form, signed: "2026-11-03" });
  expect(formAfter([overtake, type])?.isChecking).toBe(true);
});

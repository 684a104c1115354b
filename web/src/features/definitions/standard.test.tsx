import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, it, vi } from "vitest";
import { Results } from "./Migration";
import { StandardDay } from "./StandardDay";
import { Arrears, Confirmation } from "./StandardPage";

vi.mock("../../app/now", () => ({ useToday: () => "2026-09-23" }));
vi.mock("../../components/DayInput", () => ({ DayInput: () => null }));
vi.mock("../../components/ReasonForm", () => ({ ReasonForm: () => null }));

it("warns only of a future day and of imported rows", () => {
  const render = (day: string, imported: number) =>
    renderToStaticMarkup(<StandardDay figures={[]} imported={imported} value={day} onChange={vi.fn()} />);
  expect(render("2026-09-23", 0)).not.toContain('role="alert"');
  expect(render("2026-09-24", 0)).toContain("将造成多发");
  expect(render("", 12)).toContain("导入的 12 条");
});

it("shows no progress before a confirmation, and a deferred case first", () => {
  const order = { version: 2, reason: "", by: "", may_confirm: false, mine: true };
  expect(renderToStaticMarkup(<Results order={{ ...order, state: "waiting", cases: [{ case: "GL-1" }] }} />)).toBe("");
  const cases = [
    { case: "GL-1", moved: true },
    { case: "GL-2", refusal: "本件已挂起", tried_at: 9 },
  ];
  expect(renderToStaticMarkup(<Results order={{ ...order, state: "finished", cases }} />)).toMatch(
    /GL-2.*自动调整.*GL-1/,
  );
});

it("does not set one person's overpayment off against another's arrear", () => {
  const rows = [5000, 10000, -3000].map((fen, i) => ({ id: `${i}`, case: `GL-${i}`, fen }));
  const html = renderToStaticMarkup(
    <QueryClientProvider client={new QueryClient()}>
      <Arrears kind="allowance" rows={rows} onDone={vi.fn()} />
    </QueryClientProvider>,
  );
  expect(html).toContain("应补发 150.00 元；多发的 30.00 元");
});

it("counts ended cases apart, and gives the arrears above the button", () => {
  const cases = [{ case: "GL-1" }, { case: "GL-2" }, { case: "GL-3" }];
  const order = {
    id: "1",
    by: "",
    reason: "",
    from: "2026-09-01",
    figures: [],
    cases,
    ended: 1,
    arrears: [{ fen: 5000 }, { fen: 100 }],
  };
  const html = renderToStaticMarkup(
    <QueryClientProvider client={new QueryClient()}>
      <Confirmation kind="allowance" order={order} onDone={vi.fn()} />
    </QueryClientProvider>,
  );
  expect(html).toMatch(/在办 2 件；另有 1 件已结束.*应补发 51.00 元.*<button/);
});

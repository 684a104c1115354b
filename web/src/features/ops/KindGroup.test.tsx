import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { renderToStaticMarkup } from "react-dom/server";
import { MemoryRouter } from "react-router";
import { expect, it } from "vitest";
import type { Incident, Me } from "../../api/types";
import { MeContext } from "../../app/session";
import { KindGroup } from "./KindGroup";

const late = (court: string, stage: string, basis: string) =>
  ({
    id: `${stage}-${court}`,
    kind: "overdue",
    kind_title: "超期未办",
    state: "open",
    court,
    since: "2026-11-10T09:00:00+08:00",
    count: 1,
    times: 1,
    sentence: { text: `${court}没有办`, tone: "red" },
    basis: { text: basis },
    facts: { stage, title: "征求意见", row: `ZR-1/${stage}` },
    cases: [{ number: "ZR-1", title: "入户登记" }],
    may: { acknowledge: true },
  }) as unknown as Incident;

const render = (rows: Incident[]) =>
  renderToStaticMarkup(
    <QueryClientProvider client={new QueryClient()}>
      <MeContext value={{ may: { operate: true } } as Me}>
        <MemoryRouter>
          <KindGroup group={{ kind: "overdue", title: "超期未办", rows }} filter={{}} search="" />
        </MemoryRouter>
      </MeContext>
    </QueryClientProvider>,
  );

it("shows the holders of one stage in one row, with a remedy for all and one for each", () => {
  const html = render([late("a", "consult", "甲"), late("b", "review", "乙"), late("c", "consult", "甲")]);
  expect(html).toContain("2 个问题");
  expect(html).toContain("「征求意见」有 2 项待办超期未办。");
  expect(html.match(/依据：./g)).toEqual(["依据：甲", "依据：乙"]);
  expect(html.match(/入户登记/g)).toHaveLength(2);
  expect(html).toContain("/ops/batches/new?from=incidents&amp;kind=overdue&amp;case=ZR-1&amp;stage=consult");
  expect(html).toContain('href="/ops/consult-c"');
});

it("says once the basis that all rows have", () => {
  const html = render([late("a", "consult", "甲"), late("b", "review", "甲"), late("c", "consult", "甲")]);
  expect(html.match(/依据：./g)).toEqual(["依据：甲"]);
});

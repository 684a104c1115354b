import { renderToStaticMarkup } from "react-dom/server";
import { MemoryRouter } from "react-router";
import { expect, it } from "vitest";
import { WarnedPayments } from "./WarnedPayments";

it("gives each payment its reason, and links it to its contract or else its case", () => {
  const paid = { title: "音响", unit: "XW-01", payer: "周六", at: "2026-09-21T02:00:00Z", case: "XE-1" };
  const html = renderToStaticMarkup(
    <MemoryRouter>
      <WarnedPayments
        of={[
          { ...paid, source: "a", reason: "没有经过别人批准" },
          { ...paid, source: "b", reason: "收款账号不同", contract: "c1" },
        ]}
      />
    </MemoryRouter>,
  );
  expect(html.match(/href="[^"]*"/g)).toEqual(['href="/contracts/c1"', 'href="/cases/XE-1"']);
  expect(html).toContain("没有经过别人批准");
});

import { renderToStaticMarkup } from "react-dom/server";
import { MemoryRouter } from "react-router";
import { expect, it } from "vitest";
import { AlteredCases } from "./AlteredCases";

it("links each count to the cases of the report's period and unit, and a zero to nothing", () => {
  const html = renderToStaticMarkup(
    <MemoryRouter>
      <AlteredCases
        of={{
          from: "2026-07-01",
          to: "2026-09-30",
          unit: "XW-01",
          altered: [
            { how: "corrected", title: "曾更正", cases: 2 },
            { how: "earlier_day", title: "曾补填实际办理日期", cases: 0 },
          ],
        }}
      />
    </MemoryRouter>,
  );
  expect(html.match(/href="[^"]*"/g)).toEqual([
    'href="/cases?altered=corrected&amp;altered_from=2026-07-01&amp;altered_to=2026-09-30&amp;area=XW-01"',
  ]);
  expect(html).toContain("曾补填实际办理日期的 0 件");
});

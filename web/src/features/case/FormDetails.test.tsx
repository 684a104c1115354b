import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { renderToStaticMarkup } from "react-dom/server";
import { MemoryRouter } from "react-router";
import { expect, it } from "vitest";
import type { CaseDetail } from "../../api/types";
import { FormDetails } from "./FormDetails";

/** Draws a form of one field, under a summary that shows the given fields. */
function draw(summarised: string[]) {
  const detail = {
    case: { number: "N" },
    matter: { facts: [{ fields: summarised }] },
    filing: {
      attachments: [],
      schema: { properties: { payee: { type: "string", title: "收款人" } } },
      ui: {},
      form: { payee: "张三" },
    },
  } as unknown as CaseDetail;
  return renderToStaticMarkup(
    <QueryClientProvider client={new QueryClient()}>
      <MemoryRouter>
        <FormDetails detail={detail} unfolded={false} />
      </MemoryRouter>
    </QueryClientProvider>,
  );
}

it("says so if the summary shows the whole form", () => {
  expect(draw(["payee"])).toContain("无其他填写内容");
  expect(draw([])).not.toContain("无其他填写内容");
});

import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import type { ComponentType } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import type { Me } from "../../api/types";
import { MeContext } from "../../app/session";
import { widgets } from "./widgets";

it("shows how to write a day with an example from the current year", () => {
  const DateWidget = widgets.date as ComponentType<object>;
  const formContext = { earliest: {}, procedure: { ui: {} } };
  const props = { id: "f_start", value: "4月3日", registry: { formContext } };

  const field = renderToStaticMarkup(
    <QueryClientProvider client={new QueryClient()}>
      <MeContext.Provider value={{ user: { id: "li" }, now: "2031-03-24T09:00:00+08:00" } as unknown as Me}>
        <DateWidget {...props} />
      </MeContext.Provider>
    </QueryClientProvider>,
  );
  expect(field).toContain("格式如 2031-03-24");
});

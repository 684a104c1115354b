import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { renderToStaticMarkup } from "react-dom/server";
import { MemoryRouter } from "react-router";
import { expect, it } from "vitest";
import { keys } from "../../api/keys";
import type { HealthVerdict } from "../../api/types";
import { HealthLink } from "./HealthLink";

function render(verdict: HealthVerdict) {
  const client = new QueryClient();
  client.setQueryData(keys.systemHealth, { verdict });
  return renderToStaticMarkup(
    <QueryClientProvider client={client}>
      <MemoryRouter>
        <HealthLink />
      </MemoryRouter>
    </QueryClientProvider>,
  );
}

it("shows the verdict only when something is wrong", () => {
  expect(render({ level: "down", word: "故障", why: [] })).toContain(">系统健康：故障<");
  expect(render({ level: "normal", word: "正常", why: [] })).toContain(">系统健康<");
});

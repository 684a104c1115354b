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

it("names the worst failure, and no other", () => {
  const html = render({ level: "down", word: "故障", why: ["数据库无法写入。", "提醒延迟 3 分钟。"] });
  expect(html).toContain(">数据库无法写入。<");
  expect(html).not.toContain("提醒延迟");
  expect(render({ level: "normal", word: "正常", why: [] })).toContain(">正常<");
});

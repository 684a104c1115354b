import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { renderToStaticMarkup } from "react-dom/server";
import { MemoryRouter } from "react-router";
import { expect, it } from "vitest";
import { keys } from "../../api/keys";
import { StreetPapers } from "./StreetPapers";

it("prints for the communities that have a paper, and names the others with the reason", () => {
  const client = new QueryClient();
  const paper = { kind: "election.ballot", kind_title: "选票", title: "选票", unit_name: "梧桐里街道" };
  client.setQueryData(keys.documents(["A", "B", "C", "D"]), [
    { ...paper, case: "A", id: "1", at: "2026-11-16T01:00:00Z" },
    { ...paper, case: "B", waits_for: "公布正式候选人以后" },
    { ...paper, case: "D", id: "1", at: "2026-11-16T01:00:00Z", used: true },
    { ...paper, case: "C", kind: "notice", kind_title: "公告", at: "2026-11-16T01:00:00Z" },
  ]);
  const cases = Object.entries({ A: "槐荫", B: "桐花", C: "柳岸", D: "灯塔" }).map(([number, name]) => ({
    number,
    kind: "election",
    title: `${name}社区第 7 届居民委员会换届选举`,
  }));
  const html = renderToStaticMarkup(
    <QueryClientProvider client={client}>
      <MemoryRouter>
        <StreetPapers cases={cases} />
      </MemoryRouter>
    </QueryClientProvider>,
  );
  expect(html).toContain('href="/print/documents?kind=election.ballot&amp;case=A"');
  expect(html).toContain("桐花社区尚未生成，生成条件：公布正式候选人以后");
  expect(html).toContain("柳岸社区无需打印此类文书");
  expect(html).toContain("灯塔社区已使用");
  expect(html).not.toContain("公告");
});

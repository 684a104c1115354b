import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { renderToStaticMarkup } from "react-dom/server";
import { MemoryRouter } from "react-router";
import { expect, it } from "vitest";
import { keys } from "../../../api/keys";
import { Letters } from "./Letters";

const letter = { title: "询问、异议", supplier: "暖阳社工", at: "2026-09-03T10:00:00+08:00", here: true, round: 1 };

function render(inTask: boolean): string {
  const client = new QueryClient();
  client.setQueryData(keys.case("CT-1", "letters"), [
    { ...letter, id: "1", points: "可以申请两个项目吗" },
    { ...letter, id: "2", points: "第一名未年检", objection: true },
  ]);
  return renderToStaticMarkup(
    <QueryClientProvider client={client}>
      <MemoryRouter>
        <Letters number="CT-1" inTask={inTask} />
      </MemoryRouter>
    </QueryClientProvider>,
  );
}

it("counts the objections to a list apart from the questions", () => {
  expect(render(false)).toContain("询问 1 件，异议 1 件");
});

it("is open in the task that handles objections", () => {
  expect(render(false)).not.toContain("第一名未年检");
  expect(render(true)).toContain("第一名未年检");
});

import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { renderToStaticMarkup } from "react-dom/server";
import { afterEach, expect, it, vi } from "vitest";
import type { Me } from "../../api/types";
import { MeContext } from "../../app/session";
import { blankPaper, withOwner } from "./paperEntry";
import { refusalNotes } from "./refusalNotes";
import { useEntryQueue } from "./useEntryQueue";

afterEach(() => vi.unstubAllGlobals());

it("keeps a note of each queued ballot, without its choice, until it is recorded", async () => {
  const items = new Map<string, string>();
  vi.stubGlobal("sessionStorage", {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, text: string) => items.set(key, text),
  });
  let queue: ReturnType<typeof useEntryQueue> | undefined;
  function Form() {
    queue = useEntryQueue("XW-1", "paper", () => undefined);
    return null;
  }
  renderToStaticMarkup(
    <QueryClientProvider client={new QueryClient()}>
      <MeContext.Provider value={{ user: { id: "li" } } as unknown as Me}>
        <Form />
      </MeContext.Provider>
    </QueryClientProvider>,
  );

  const paper = (voter: string) => withOwner({ ...blankPaper(voter), choice: "yes" });
  queue?.add(paper("0016"), async () => ({ text: "已录", good: true }));
  await new Promise<void>((isSent) => {
    queue?.add(paper("0017"), () => new Promise(() => isSent()));
    queue?.add(paper("0018"), () => new Promise(() => undefined));
  });
  queue?.dismiss("0018");

  const notes = refusalNotes("li", "XW-1", "paper").read();
  expect(notes.map((note) => note.voter + note.outcome).sort()).toEqual(["0017录入结果未知", "0018录入结果未知"]);
  expect([...items.values()].join()).not.toContain("yes");
});

import { expect, it } from "vitest";
import { fetchAllPages } from "./pages";

it("reads on until the last page", async () => {
  const rows = Array.from({ length: 437 }, (_, i) => `u${String(i).padStart(3, "0")}`);
  const read = async ({ after = "", limit }: { after?: string; limit: number }) =>
    rows.filter((r) => r > after).slice(0, limit);
  expect(await fetchAllPages(read, (r) => r)).toEqual(rows);
  expect(await fetchAllPages(async () => [], String)).toEqual([]);
});

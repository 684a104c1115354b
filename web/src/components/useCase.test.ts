import { afterEach, expect, it, vi } from "vitest";
import { api } from "../api/client";
import { readCase } from "./useCase";

afterEach(() => vi.restoreAllMocks());

const found = { data: "the case" } as never;
const plain = ["/api/v1/cases/{number}", { params: { path: { number: "N" }, query: {} } }];

it("asks for a whole case without a parameter", async () => {
  const get = vi.spyOn(api, "GET").mockResolvedValue(found);
  await readCase("N", false);
  expect(get.mock.calls).toEqual([plain]);
});

import { QueryClient } from "@tanstack/react-query";
import { afterEach, expect, it, vi } from "vitest";
import { api } from "../../../api/client";
import { requireWarningsSeen } from "./PayeeWarnings";

afterEach(() => vi.restoreAllMocks());

it("stops a payment once for a warning that has not been shown", async () => {
  const answer = (findings: unknown[]) => ({ data: { findings }, response: new Response() }) as never;
  const check = vi.spyOn(api, "POST").mockResolvedValue(answer([]));
  const client = new QueryClient();
  await requireWarningsSeen(client, "c", { account: "old" });

  check.mockResolvedValue(answer([{ code: "contract.provider", message: "账号不同" }]));
  await expect(requireWarningsSeen(client, "c", { account: "new" })).rejects.toMatchObject({ status: 409 });
  await requireWarningsSeen(client, "c", { account: "new" });
});

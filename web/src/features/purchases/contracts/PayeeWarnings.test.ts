import { QueryClient } from "@tanstack/react-query";
import { expect, it, vi } from "vitest";
import { requireWarningsSeen } from "./PayeeWarnings";

vi.mock("../../../api/client", () => ({
  data: (reply: unknown) => reply,
  api: {
    POST: async (_: string, { body }: { body: { account?: string } }) => ({
      findings: body.account === "new" ? [{ code: "contract.provider", message: "账号不同" }] : [],
    }),
  },
}));

it("stops a payment once for a warning that has not been shown", async () => {
  const client = new QueryClient();
  await requireWarningsSeen(client, "c", { account: "old" });
  await expect(requireWarningsSeen(client, "c", { account: "new" })).rejects.toMatchObject({ status: 409 });
  await requireWarningsSeen(client, "c", { account: "new" });
});

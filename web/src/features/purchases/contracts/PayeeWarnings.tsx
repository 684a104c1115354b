import { keepPreviousData, type QueryClient, useQuery } from "@tanstack/react-query";
import { Form } from "antd";
import { api, data } from "../../../api/client";
import { ApiError } from "../../../api/errors";
import { FindingsAlert } from "../../../components/FindingsAlert";
import { compact } from "../../../lib/filters";
import { useDebounced } from "../../../lib/useDebounced";
import type { Values } from "./EntryForm";

/** Returns what the server checks of a payment's form, as JSON. */
function planOf({ fen, invoice, payee, account }: Partial<Values>): string {
  return JSON.stringify(compact({ fen: Number.isInteger(fen) ? fen : undefined, invoice, payee, account }));
}

function checkQuery(id: string, plan: string) {
  return {
    queryKey: ["payment-check", id, plan],
    queryFn: () => data(api.POST("/api/v1/contracts/{id}/check", { params: { path: { id } }, body: JSON.parse(plan) })),
    staleTime: 0,
    gcTime: 60_000,
  };
}

/** Shows what is doubtful about a payment's invoice, payee and account while its form is being filled in. */
export function PayeeWarnings({ contract }: { contract: string }) {
  const typed = Form.useWatch((values: Partial<Values>) => planOf(values));
  const plan = useDebounced(typed, 400);
  const check = useQuery({
    ...checkQuery(contract, plan ?? ""),
    enabled: Boolean(plan),
    placeholderData: keepPreviousData,
  });
  const findings = check.data?.findings ?? [];
  if (findings.length === 0) {
    return null;
  }
  return <FindingsAlert title="请在付款前核实。如仍登记，以下提示将留档并告知上级" findings={findings} />;
}

/** Stops the entry of a payment once, if it has a warning that PayeeWarnings has not shown yet. */
export async function requireWarningsSeen(client: QueryClient, contract: string, values: Partial<Values>) {
  const query = checkQuery(contract, planOf(values));
  const shown = client.getQueryData<{ findings: unknown[] }>(query.queryKey)?.findings ?? [];
  const { findings } = await client.fetchQuery(query);
  if (findings.length > shown.length) {
    throw new ApiError(409, "payment.unseen", "尚未登记。请先阅读上方的提示，核实后再次提交。");
  }
}

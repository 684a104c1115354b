import { useQuery } from "@tanstack/react-query";
import { api, data, type idempotent } from "../../../api/client";
import { keys } from "../../../api/keys";
import type { ContractEntry, ContractSchedule, ContractTerms } from "../../../api/types";
import { multipart } from "../../../api/upload";
import type { Answers } from "../../../components/Questions";
import { usePages } from "../../../components/usePages";
import { useRead } from "../../../components/useRead";
import { withBase } from "../../../lib/base";
import { compact } from "../../../lib/filters";

type Header = ReturnType<typeof idempotent>;

export function useContracts(filter: { unit?: string }) {
  return usePages(keys.contracts(filter), (after) =>
    data(api.GET("/api/v1/contracts", { params: { query: { ...filter, ...compact({ after }), limit: 50 } } })),
  );
}

export function useContract(id: string) {
  return useRead(keys.contract(id), () => api.GET("/api/v1/contracts/{id}", { params: { path: { id } } }));
}

/** Loads the purchases whose contract is not registered yet. */
export function useUnregisteredContracts(enabled: boolean) {
  return useQuery({
    queryKey: keys.contracts("awaited"),
    enabled,
    queryFn: () => data(api.GET("/api/v1/contracts/awaited")),
  });
}

export function useOpenData() {
  return useRead(keys.contracts("open-data"), () => api.GET("/api/v1/open-data"));
}

export const setOpenData = (body: { prefix: string; revision?: number }, header: Header) =>
  data(api.POST("/api/v1/open-data", { params: { header }, body }));

export const registerLink = (filter: { unit?: string }) =>
  withBase(`/api/v1/contracts.xlsx?${new URLSearchParams({ ...filter })}`);
export const boughtLink = (year: number, filter: { unit?: string }) =>
  withBase(`/api/v1/purchases.xlsx?${new URLSearchParams({ ...filter, year: String(year) })}`);
export const contractLink = (id: string, as: "xlsx" | "release") =>
  withBase(`/api/v1/contracts/${encodeURIComponent(id)}/${as}`);
export const slipLink = (id: string, seq: number) =>
  withBase(`/api/v1/contracts/${encodeURIComponent(id)}/slips/${seq}`);
export const templateLink = withBase("/api/v1/contracts/schedule");

export const register = (body: ContractTerms, header: Header) =>
  data(api.POST("/api/v1/contracts", { params: { header }, body }));

export const write = (id: string, body: ContractEntry, header: Header) =>
  data(api.POST("/api/v1/contracts/{id}/entries", { params: { path: { id }, header }, body }));

/** Parses milestones from a spreadsheet. Nothing is stored. */
export const readSchedule = (file: File, answers: Answers): Promise<ContractSchedule> =>
  data(api.POST("/api/v1/contracts/schedule", multipart({ file, answers: JSON.stringify(answers) })));

import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { api, data } from "../../api/client";
import { keys } from "../../api/keys";
import type { components } from "../../api/schema";
import type { Filter } from "../../api/types";
import { usePages } from "../../components/usePages";
import { useRead } from "../../components/useRead";
import { withBase } from "../../lib/base";

export type Register = components["schemas"]["Register"];
export type RegisterRow = components["schemas"]["RegisterRowView"];

export type RowFilter = Filter<"registerRows">;

export function useRegisters(district: string | undefined) {
  return useRead(keys.registers("list", district), () =>
    api.GET("/api/v1/registers", { params: { query: { district } } }),
  );
}

export function useRows(filter: RowFilter) {
  return usePages(keys.registers("rows", filter), (after) =>
    data(api.GET("/api/v1/registers/rows", { params: { query: { ...filter, after } } })),
  );
}

/** One row, on whichever page it stands; null: there is none. */
export function useRow(district: string, register: string, row: string) {
  return useQuery({
    queryKey: keys.registers("row", district, register, row),
    queryFn: async () => {
      const page = await data(api.GET("/api/v1/registers/rows", { params: { query: { district, register, row } } }));
      return page.items[0] ?? null;
    },
  });
}

export function useNames(register: string, text: string, enabled: boolean) {
  return useQuery({
    queryKey: keys.registers("names", register, text),
    queryFn: () => data(api.GET("/api/v1/registers/names", { params: { query: { register, text } } })),
    placeholderData: keepPreviousData,
    enabled,
  });
}

export function workbookLink(filter: RowFilter): string {
  return withBase(`/api/v1/registers.xlsx?${new URLSearchParams({ ...filter })}`);
}

/** The page of a register with one of its rows open. */
export function rowLink(district: string, register: string, row: string): string {
  return `/registers?${new URLSearchParams({ district, register, row })}`;
}

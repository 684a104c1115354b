import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { api, data } from "../../api/client";
import { keys } from "../../api/keys";
import type { Filter } from "../../api/types";
import { usePages } from "../../components/usePages";
import { compact } from "../../lib/filters";

export type BoardFilter = Filter<"dueBoard">;

export interface CellChoice {
  column: string;
  holder?: string;
}

export function useBoard(filter: BoardFilter) {
  return useQuery({
    queryKey: keys.board(filter),
    queryFn: () => data(api.GET("/api/v1/board/deadlines", { params: { query: { ...compact({ ...filter }) } } })),
    refetchInterval: 60_000,
    placeholderData: keepPreviousData,
  });
}

export function useCell(filter: BoardFilter, cell: CellChoice) {
  return usePages(keys.board({ ...filter, ...cell }), (after) =>
    data(
      api.GET("/api/v1/board/deadlines/tasks", {
        params: { query: { ...compact({ ...filter, holder: cell.holder, after }), column: cell.column, limit: 50 } },
      }),
    ),
  );
}

/** The tasks of the board, or of one cell, as a workbook. */
export function requestWorkbook(filter: BoardFilter, cell?: CellChoice) {
  return api.GET("/api/v1/board/deadlines.xlsx", {
    params: { query: compact({ ...filter, ...cell }) },
    parseAs: "blob",
  });
}

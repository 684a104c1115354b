import { useMutation } from "@tanstack/react-query";
import { useNavigate } from "react-router";
import type { CaseDetail, Procedure } from "../../api/types";
import { useMe } from "../../app/session";
import { readCase } from "../../components/useCase";
import { findChildTask } from "./childTask";

/** Takes whoever has opened a child case to its first task, if that is his too. */
export function useChildTask(parent: CaseDetail, child: Procedure | undefined) {
  const navigate = useNavigate();
  const mayBeOwn = useMe().posts.some((p) => p.role === child?.stages[0]?.seat.role);
  const search = useMutation({ mutationFn: (before: CaseDetail) => findChildTask(before, readCase) });
  return {
    isPending: search.isPending,
    /** Opens the task, or else calls otherwise. The answer stands even if the search fails. */
    open: async (otherwise: () => void) => {
      const link = mayBeOwn ? await search.mutateAsync(parent).catch(() => undefined) : undefined;
      return link ? navigate(link) : otherwise();
    },
  };
}

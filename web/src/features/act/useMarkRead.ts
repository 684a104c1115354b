import { useEffect } from "react";
import { api, data, idempotent } from "../../api/client";
import type { CaseDetail } from "../../api/types";
import { useMe } from "../../app/session";

/**
 * Opening a task counts as having looked at it: nobody need say so. The key stands for the task as it is and for the person,
 * so that two windows record it once. Nothing depends on it: what fails is said the next time.
 */
export function useMarkRead(detail: CaseDetail) {
  const user = useMe().user.id;
  const unread = detail.actions
    .filter((a) => a.action === "read" && a.allowed && a.task)
    .map((a) => `${a.task}/${detail.tasks.find((t) => t.id === a.task)?.seq ?? 0}`)
    .join(" ");
  useEffect(() => {
    for (const task of unread.split(" ").filter(Boolean)) {
      const [id = "", seq = ""] = task.split("/");
      const key = `looked-${id}-${seq}-${user}`.replace(/[^A-Za-z0-9_-]/g, "_").slice(-64);
      data(
        api.POST("/api/v1/tasks/{id}/actions", {
          params: { path: { id }, header: idempotent(key) },
          body: { action: "read" },
        }),
      ).catch(() => {});
    }
  }, [unread, user]);
}

import { Button } from "antd";
import { usePreparations } from "../../api/preparations";
import type { CaseDetail } from "../../api/types";
import { Todo } from "../../components/Todo";
import { useFilters } from "../../components/useFilters";
import { isOpen } from "../../lib/answers";
import { PreparationDrawer } from "../act/PreparationDrawer";

/** The organiser's decisions that a clerk of the case may draft (代拟). The address's `prepare` names the open one. */
export function TasksToPrepare({ detail }: { detail: CaseDetail }) {
  const [search, set] = useFilters();
  const { items = [], tasks = [] } = usePreparations().data ?? {};
  const draftOf = (task: string) => items.find((p) => p.own && p.task === task && p.state !== "submitted");
  const awaited = detail.tasks.filter((t) => isOpen(t) && (draftOf(t.id) || tasks.some(({ id }) => id === t.id)));
  return (
    <>
      {awaited.map(({ id, title, holder }) => {
        const draft = draftOf(id);
        const waiting = draft ? `已代拟，待${holder.role_name}签发。` : `等待${holder.role_name}决定，您可代拟意见。`;
        const note = draft?.state === "returned" ? `${draft.signer}退回：${draft.reason}` : waiting;
        return (
          <Todo key={id} title={title} note={note}>
            <Button onClick={() => set({ prepare: id })}>{draft ? "修改代拟稿" : "代拟意见"}</Button>
          </Todo>
        );
      })}
      <PreparationDrawer task={search.get("prepare") ?? undefined} onClose={() => set({ prepare: undefined })} />
    </>
  );
}

import { useQuery } from "@tanstack/react-query";
import { Drawer } from "antd";
import { api, dataAs } from "../../api/client";
import type { CaseDetail } from "../../api/types";
import { Loaded } from "../../components/Loaded";
import { useDrawerSize } from "./ActDrawer";
import { ActForm } from "./ActForm";

/** The drawer in which the user drafts the answer to a colleague's task (代拟). It is closed without a task. */
export function PreparationDrawer({ task, onClose }: { task?: string; onClose: () => void }) {
  const size = useDrawerSize(true);
  return (
    <Drawer
      open={Boolean(task)}
      onClose={onClose}
      size={size}
      className="act-drawer"
      title="代拟意见"
      destroyOnHidden
      mask={{ closable: false }}
    >
      {task && <Answer key={task} task={task} onClose={onClose} />}
    </Drawer>
  );
}

function Answer({ task, onClose }: { task: string; onClose: () => void }) {
  const query = useQuery({
    queryKey: ["preparation", task],
    gcTime: 0,
    queryFn: () => dataAs<CaseDetail>(api.GET("/api/v1/tasks/{id}/preparation", { params: { path: { id: task } } })),
  });
  return (
    <Loaded query={query} rows={8}>
      {(detail) => {
        const offers = detail.actions.filter((a) => a.task === task && a.action === "answer");
        return offers.length > 0 ? (
          <ActForm detail={detail} offers={offers} preparing onDone={onClose} onClose={onClose} />
        ) : (
          <p>本待办已办理完毕。</p>
        );
      }}
    </Loaded>
  );
}

import { Alert, Button } from "antd";
import { api, once } from "../../api/client";
import { errorMessage } from "../../api/errors";
import { useWrite } from "../../api/useWrite";
import { levelNames, usePostTypes } from "./postTypes";

/**
 * Proposes a level (such as street or community) for each custom post that has none, based on where its holders work.
 * One click confirms them all.
 */
export function ProposedLevels() {
  const open = (usePostTypes().data?.custom ?? []).filter((c) => c.proposed_levels?.length);
  const confirm = useWrite([], () =>
    api.POST("/api/v1/post-types/levels", { params: { header: once() }, body: { posts: open.map((c) => c.id) } }),
  );
  if (open.length === 0) {
    return null;
  }
  const proposals = open.map(({ title, proposed_levels }) => {
    const levels = (proposed_levels ?? []).map((level) => levelNames[level]);
    return `${title}（${levels.join("、")}${levels.length > 1 ? "各设一个" : ""}）`;
  });
  return (
    <Alert
      type="warning"
      showIcon
      title={`${open.length} 个岗位尚未设置层级。确认后，在任人员可发起、审批本区自定义事项。`}
      description={confirm.error ? errorMessage(confirm.error) : `层级按在任人员所在单位确定：${proposals.join("，")}`}
      action={
        <Button loading={confirm.isPending} onClick={() => confirm.mutate()}>
          确认层级
        </Button>
      }
    />
  );
}

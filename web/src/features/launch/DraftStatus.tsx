import { Alert, Button } from "antd";
import { clockTime, moment } from "../../lib/dates";
import type { DraftState } from "./useDraft";

interface Props {
  state: DraftState;
  onRetry: () => void;
  onResolve: (keepMine: boolean) => void;
}

/** Shows whether a form's draft is saved. If a newer one was saved elsewhere, it asks which version to keep. */
export function DraftStatus({ state, onRetry, onResolve }: Props) {
  if (state.is === "stale") {
    return (
      <Alert
        type="warning"
        showIcon
        className="draft-stale"
        title="本草稿已在其他页面更新"
        description={
          <>
            <p>其他页面已于 {moment(state.newer.saved)} 保存本草稿。您在本页填写的内容仍保留，尚未覆盖该版本。</p>
            <span className="row">
              <Button size="small" onClick={() => onResolve(true)}>
                以本页内容覆盖
              </Button>
              <Button size="small" onClick={() => onResolve(false)}>
                使用最新草稿
              </Button>
            </span>
          </>
        }
      />
    );
  }
  return (
    <p className="draft-status muted" role="status">
      {state.is === "fresh" && "填写后自动保存"}
      {state.is === "saving" && "正在保存…"}
      {state.is === "saved" && `已保存 ${clockTime(state.at)}`}
      {state.is === "failed" && (
        <>
          <span className="must">保存失败：{state.why}</span>{" "}
          <Button size="small" onClick={onRetry}>
            重新保存
          </Button>
        </>
      )}
    </p>
  );
}

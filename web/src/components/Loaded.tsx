import { InboxOutlined, ReloadOutlined } from "@ant-design/icons";
import { Button, Skeleton } from "antd";
import type { ReactNode } from "react";
import { ApiError, errorMessage } from "../api/errors";

/** The placeholder of an empty list, with a hint on what to do. */
export function EmptyState({ title, hint, action }: { title: string; hint?: ReactNode; action?: ReactNode }) {
  return (
    <div className="empty">
      <InboxOutlined aria-hidden className="empty-icon" />
      <p className="empty-title">{title}</p>
      {hint && <p className="empty-hint">{hint}</p>}
      {action}
    </div>
  );
}

/** Nothing was sent, so there is nothing to say about what was kept. */
function unreachable(error: unknown): boolean {
  return error instanceof ApiError && error.status === 0;
}

export function Failure({ error, onRetry }: { error: unknown; onRetry?: () => void }) {
  return (
    <div className="empty" role="alert">
      <p className="empty-title">内容加载失败</p>
      <p className="empty-hint">{unreachable(error) ? "无法连接服务器，请检查网络后重试。" : errorMessage(error)}</p>
      {onRetry && (
        <Button icon={<ReloadOutlined aria-hidden />} onClick={onRetry}>
          重试
        </Button>
      )}
    </div>
  );
}

export interface Asked<T> {
  data: T | undefined;
  error: unknown;
  isPending: boolean;
  refetch: () => unknown;
}

/** Renders a query's state: a skeleton, an error with a retry button, or the content. */
export function Loaded<T>({
  query,
  children,
  rows = 4,
}: {
  query: Asked<T>;
  children: (data: T) => ReactNode;
  rows?: number;
}) {
  if (query.data !== undefined) {
    return <>{children(query.data)}</>;
  }
  if (query.error) {
    return <Failure error={query.error} onRetry={() => query.refetch()} />;
  }
  return (
    <div className="loading" aria-busy="true" aria-live="polite">
      <span className="visually-hidden">正在读取</span>
      <Skeleton active title={false} paragraph={{ rows }} />
    </div>
  );
}

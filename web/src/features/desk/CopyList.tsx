import { useQueryClient } from "@tanstack/react-query";
import { Button, Switch } from "antd";
import { Link } from "react-router";
import { api, once } from "../../api/client";
import { keys } from "../../api/keys";
import type { Copy } from "../../api/types";
import { useButtonMutation } from "../../api/useWrite";
import { EmptyState } from "../../components/Loaded";
import { LoadedPages } from "../../components/LoadedList";
import { moment } from "../../lib/dates";
import { useCopies } from "./api";

/** Lists the cases that were copied to the user. Opening one records it as read (已阅). */
export function CopyList({ unread, onUnread }: { unread: boolean; onUnread: (on: boolean) => void }) {
  const pages = useCopies(unread);
  return (
    <>
      <div className="row desk-bar">
        <Switch size="small" checked={unread} onChange={onUnread} aria-label="仅看未阅" /> 仅看未阅
      </div>
      <LoadedPages
        pages={pages}
        empty={
          <EmptyState
            title={unread ? "暂无未阅的抄送" : "暂无抄送给您的办件"}
            hint="仅供知悉、无需您办理的办件将在此列出。"
          />
        }
      >
        {(rows) => (
          <ul className="tasks">
            {rows.map((copy) => (
              <CopyItem key={copy.id} copy={copy} />
            ))}
          </ul>
        )}
      </LoadedPages>
    </>
  );
}

function CopyItem({ copy }: { copy: Copy }) {
  const client = useQueryClient();
  const read = useButtonMutation({
    mutationFn: () => api.POST("/api/v1/copies/{id}/read", { params: { header: once(), path: { id: copy.id } } }),
    onSuccess: () =>
      Promise.all([
        client.invalidateQueries({ queryKey: keys.copies() }),
        client.invalidateQueries({ queryKey: keys.counts }),
      ]),
  });
  const to = `/cases/${encodeURIComponent(copy.case)}`;
  return (
    <li className="task">
      <div className="task-main">
        <p className="task-title">
          <Link to={to} className="row-link" onClick={() => !copy.read_at && read.mutate()}>
            {copy.case_title}
          </Link>
        </p>
        {copy.gist && <p>{copy.gist}</p>}
        <p className="task-meta">
          <span className="num only-wide">{copy.case}</span>
          <span>{copy.why}</span>
          {copy.read_at ? (
            <span>
              {copy.read_by} 于 {moment(copy.read_at)} 已阅
            </span>
          ) : (
            <span className="tag tag-accent">未阅</span>
          )}
        </p>
      </div>
      <div className="task-who">
        <span className="task-label">抄送人</span>
        <span className="task-name">{copy.from}</span>
      </div>
      <div className="task-due">
        <span className="task-label">抄送时间</span>
        <span>{moment(copy.at)}</span>
      </div>
      <div className="task-button">
        {copy.read_at ? (
          <Link to={to} tabIndex={-1} className="task-open">
            <Button size="small" aria-label={`查看：${copy.case_title}`}>
              查看
            </Button>
          </Link>
        ) : (
          <Button
            size="small"
            loading={read.isPending}
            onClick={() => read.mutate()}
            aria-label={`标为已阅：${copy.case_title}`}
          >
            标为已阅
          </Button>
        )}
      </div>
    </li>
  );
}

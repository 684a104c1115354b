import { useQueryClient } from "@tanstack/react-query";
import { App, Button } from "antd";
import { api, once } from "../../api/client";
import { keys } from "../../api/keys";
import type { OwnSession } from "../../api/types";
import { useButtonMutation } from "../../api/useWrite";
import { Loaded } from "../../components/Loaded";
import { useRead } from "../../components/useRead";
import { moment } from "../../lib/dates";

/** Lists the user's sessions, and lets the user end those on other devices. */
export function SessionSection() {
  const client = useQueryClient();
  const { message } = App.useApp();
  const query = useRead(keys.sessions, () => api.GET("/api/v1/me/sessions"));
  const end = useButtonMutation({
    mutationFn: (id?: string) =>
      id
        ? api.DELETE("/api/v1/me/sessions/{id}", { params: { header: once(), path: { id } } })
        : api.DELETE("/api/v1/me/sessions", { params: { header: once() } }),
    onSuccess: () => message.success("已退出"),
    onSettled: () => client.invalidateQueries({ queryKey: keys.sessions }),
  });
  return (
    <section className="panel panel-pad stack" aria-labelledby="sessions-title">
      <h2 id="sessions-title">登录设备</h2>
      <Loaded query={query} rows={2}>
        {(sessions) => (
          <>
            <ul className="sessions">
              {sessions.map((s) => (
                <SessionItem key={s.id} session={s} busy={end.isPending} onEnd={() => end.mutate(s.id)} />
              ))}
            </ul>
            {sessions.length > 1 && (
              <div>
                <Button loading={end.isPending} onClick={() => end.mutate(undefined)}>
                  退出其他所有设备
                </Button>
              </div>
            )}
            <p className="muted">如发现陌生设备，请点击该设备的「退出」，并立即修改密码。</p>
          </>
        )}
      </Loaded>
    </section>
  );
}

function SessionItem({ session, busy, onEnd }: { session: OwnSession; busy: boolean; onEnd: () => void }) {
  return (
    <li>
      <div>
        <p>
          {session.browser} {session.here && <span className="tag tag-accent">本机</span>}
        </p>
        <p className="muted">
          {moment(session.since)} 登录{session.from && `，地址 ${session.from}`}
          {!session.here && `，最近使用 ${moment(session.seen)}`}
        </p>
      </div>
      {!session.here && (
        <Button size="small" disabled={busy} onClick={onEnd} aria-label={`退出${session.browser}`}>
          退出
        </Button>
      )}
    </li>
  );
}

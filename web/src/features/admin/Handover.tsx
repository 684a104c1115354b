import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { Alert, Button } from "antd";
import { useState } from "react";
import { api, data } from "../../api/client";
import type { OpenWork, Post } from "../../api/types";
import { useIdempotencyKey } from "../../api/useIdempotencyKey";
import { Field } from "../../components/Field";
import { Loaded } from "../../components/Loaded";
import { ReasonForm } from "../../components/ReasonForm";
import { UserSelect } from "../../components/UserSelect";
import { shortDay } from "../../lib/dates";
import { appointments } from "../../lib/posts";

/** Gives the posts and all open work of somebody who leaves to one other person. */
export function Handover({ user }: { user: string }) {
  const client = useQueryClient();
  const [open, setOpen] = useState(false);
  const [to, setTo] = useState<string>();
  const [reason, setReason] = useState("");
  const { header, answered } = useIdempotencyKey();
  const path = { id: user };
  const work = useQuery({
    queryKey: ["users", "handover", user],
    enabled: open,
    queryFn: () => data(api.GET("/api/v1/users/{id}/handover", { params: { path } })),
  });
  const hand = useMutation({
    mutationFn: (body: { to: string; reason: string }) =>
      data(api.POST("/api/v1/users/{id}/handover", { params: { path, header: header(body) }, body })),
    onSuccess: () => {
      answered();
      setOpen(false);
      return client.invalidateQueries({ queryKey: ["users"] });
    },
  });
  return (
    <section className="stack" aria-label="工作交接">
      <h3>调动、离职</h3>
      {hand.data && <Handed of={hand.data} />}
      {open ? (
        <Loaded query={work}>
          {(w) => (
            <ReasonForm
              id="handover-reason"
              className="stack"
              label="原因"
              value={reason}
              onChange={setReason}
              missing={[...(to ? [] : ["请选择接任人"]), ...(reason.trim() ? [] : ["请写明原因"])]}
              mutation={hand}
              submit="全部交接"
              onSend={() => hand.mutateAsync({ to: to ?? "", reason })}
              onCancel={() => setOpen(false)}
            >
              <Work of={w} />
              <Field label="接任人">{(id) => <UserSelect id={id} value={to} onChange={setTo} without={user} />}</Field>
            </ReasonForm>
          )}
        </Loaded>
      ) : (
        <Button className="user-disable" onClick={() => setOpen(true)}>
          交接工作…
        </Button>
      )}
    </section>
  );
}

const titles = (posts: Post[]) =>
  appointments(posts)
    .map((p) => `${p.unit_name}的${p.role_name}`)
    .join("、");

function Work({ of: w }: { of: OpenWork }) {
  return (
    <>
      <p>
        {w.posts.length > 0 && `${titles(w.posts)}自今日起由接任人担任，原任职同时免去。`}
        {w.tasks.length > 0 ? `${w.tasks.length} 件待办一并移交，期限不变。` : "暂无待办。"}
      </p>
      {w.stays.length > 0 && <p className="muted">以下岗位不在交接范围内，须另行任免：{titles(w.stays)}。</p>}
      {w.tasks.length > 0 && (
        <details>
          <summary>待办明细</summary>
          {w.tasks.map((t) => (
            <p key={t.task}>
              <span className="num">{t.case}</span> {t.title} <span className="muted">{shortDay(t.day)}</span>
            </p>
          ))}
        </details>
      )}
    </>
  );
}

function Handed({ of: w }: { of: OpenWork }) {
  const left = w.tasks.filter((t) => t.refused || t.pending);
  return (
    <Alert
      type={left.length > 0 ? "warning" : "success"}
      showIcon
      title={`已移交 ${appointments(w.posts).length} 个岗位、${w.tasks.length - left.length} 件待办。如账号不再使用，请在下方停用。`}
      description={
        left.length > 0 &&
        left.map((t) => (
          <p key={t.task}>
            {t.case} {t.title}：{t.refused ? `${t.refused}请联系运行监控人员改派。` : "已登记，稍后自动移交。"}
          </p>
        ))
      }
    />
  );
}

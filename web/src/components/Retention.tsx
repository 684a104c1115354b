import { useMutation, useQueryClient } from "@tanstack/react-query";
import { Button } from "antd";
import { useState } from "react";
import { api, data, once } from "../api/client";
import { keys } from "../api/keys";
import { moment } from "../lib/dates";
import { Fold } from "./Fold";
import { ReasonForm } from "./ReasonForm";
import { useRead } from "./useRead";

/**
 * Shows how long the personal data in a list of voters or in private fields is kept. An auditor can place a hold on it.
 */
export function Retention({ number, folded }: { number: string; folded?: boolean }) {
  const client = useQueryClient();
  const queryKey = keys.case(number, "retention");
  const path = { number };
  const { data: kept } = useRead(queryKey, () => api.GET("/api/v1/cases/{number}/retention", { params: { path } }));
  const [why, setWhy] = useState<string>();
  const save = useMutation({
    mutationFn: (body: { held: boolean; why: string; revision?: number }) =>
      data(api.PUT("/api/v1/cases/{number}/retention", { params: { path, header: once() }, body })),
    onSuccess: (now) => {
      client.setQueryData(queryKey, now);
      setWhy(undefined);
    },
  });
  if (!kept?.parts.length) {
    return null;
  }
  const label = kept.hold ? "取消暂缓" : "暂缓删除";
  const content = (
    <>
      {kept.parts.map((p) => (
        <p key={p.part}>
          <strong>{p.title}</strong>：{p.sentence}。
        </p>
      ))}
      {folded && <p>期满仅删除上述内容，办件的其余内容继续保存。</p>}
      {kept.hold && (
        <p>
          <span className="tag tag-accent">暂缓删除</span> {kept.hold.why}{" "}
          <span className="muted">
            {kept.hold.by} · {moment(kept.hold.at)}
          </span>
        </p>
      )}
      {why !== undefined ? (
        <ReasonForm
          id="retention-why"
          className="stack"
          label="原因"
          value={why}
          onChange={setWhy}
          missing={why.trim() ? [] : ["请写明原因"]}
          mutation={save}
          submit={label}
          onSend={() => save.mutateAsync({ held: !kept.hold, why, revision: kept.revision })}
          onCancel={() => setWhy(undefined)}
        />
      ) : (
        kept.may_hold && (
          <div>
            <Button onClick={() => setWhy("")}>{label}…</Button>
          </div>
        )
      )}
    </>
  );
  const periods = kept.parts.map((p) => `${p.title}：${p.sentence}`).join("；");
  return folded ? (
    <Fold title="保存期限" summary={kept.hold ? "暂缓删除" : `${periods}；其余内容不删除`}>
      {content}
    </Fold>
  ) : (
    <section className="panel panel-pad stack" aria-labelledby="retention-title">
      <h2 id="retention-title">保存期限</h2>
      {content}
    </section>
  );
}

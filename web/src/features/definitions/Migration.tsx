// Moves running cases to the current version of their procedure. It shows a dry run, takes the request and a second
// person's confirmation, and lists the result for each case.
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { Alert, Button, Checkbox } from "antd";
import { useEffect, useState } from "react";
import { api, data, once } from "../../api/client";
import { errorMessage } from "../../api/errors";
import { keys } from "../../api/keys";
import type { components } from "../../api/schema";
import { useWrite } from "../../api/useWrite";
import { ReasonForm } from "../../components/ReasonForm";
import { StandardDay } from "./StandardDay";
import type { View } from "./types";

type Order = components["schemas"]["MigrationView"];
type Row = components["schemas"]["MigrationRow"];

/** The server takes no more in one order. */
const casesPerOrder = 2000;

async function preview(kind: string, onProgress: (text: string) => void) {
  const rows: Row[] = [];
  let after: string | undefined;
  for (;;) {
    const params = { path: { kind }, query: { after } };
    const page = await data(api.GET("/api/v1/definitions/{kind}/migration/preview", { params }));
    rows.push(...page.items);
    onProgress(`已检查 ${rows.length} 件，共 ${page.total} 件`);
    after = page.next;
    if (!after) {
      return { version: page.version, imported: page.imported ?? 0, rows };
    }
  }
}

function usePreview(kind: string) {
  const [progress, setProgress] = useState("");
  return { run: useMutation({ mutationFn: () => preview(kind, setProgress) }), progress };
}

function Outcome({ row }: { row: Row }) {
  if (row.later) {
    return <p>{row.refusal}。可随本批提交，具备条件后自动调整。</p>;
  }
  if (row.refusal) {
    return <p>无法调整：{row.refusal}</p>;
  }
  return (
    <>
      {row.stands.map((s) => (
        <p key={`${s.title} ${s.who} ${s.day}`}>
          调整后处于「{s.title}」{s.who && `，由${s.who}办理`}
          {s.day && `，${s.day} 到期`}
        </p>
      ))}
      {row.notes.length > 0 && <p className="muted">{row.notes.join("。")}。</p>}
    </>
  );
}

function Choice({ view, onOrdered }: { view: View; onOrdered: (order: Order) => void }) {
  const { run, progress } = usePreview(view.kind);
  const [left, setLeft] = useState<string[]>([]);
  const [reason, setReason] = useState("");
  const rows = run.data?.rows ?? [];
  const movable = rows.filter((r) => !r.refusal || r.later).map((r) => r.case);
  const refused = rows.filter((r) => r.refusal);
  const ready = rows.filter((r) => !r.refusal);
  const later = movable.length - ready.length;
  const cases = movable.filter((n) => !left.includes(n)).slice(0, casesPerOrder);
  const [readersAgreed, setReadersAgreed] = useState(false);
  const readers = [...new Set(rows.flatMap((r) => (cases.includes(r.case) ? (r.readers ?? []) : [])))];
  const figures = [...new Set(rows.flatMap((r) => (cases.includes(r.case) ? (r.standard ?? []) : [])))];
  const isStandard = figures.length > 0;
  const [from, setFrom] = useState("");
  const usualSubmit = view.second
    ? `提请复核（${cases.length} 件）`
    : `${cases.length} 件改按第 ${view.version} 版办理`;
  const ordering = useMutation({
    mutationFn: () =>
      data(
        api.POST("/api/v1/definitions/{kind}/migration", {
          params: { path: { kind: view.kind }, header: once() },
          body: {
            version: run.data?.version ?? view.version,
            cases,
            reason,
            new_readers: readers.length > 0,
            from: isStandard ? from : undefined,
          },
        }),
      ),
    onSuccess: onOrdered,
  });
  const list = (shown: Row[]) => (
    <ol className="versions">
      {shown.map((r) => (
        <li key={r.case} className="version">
          <Checkbox
            disabled={!view.may_edit || !movable.includes(r.case)}
            checked={cases.includes(r.case)}
            onChange={(e) => setLeft(e.target.checked ? left.filter((n) => n !== r.case) : [...left, r.case])}
          >
            {r.case}（第 {r.from} 版{r.now && `，当前环节为「${r.now}」`}）
          </Checkbox>
          <Outcome row={r} />
        </li>
      ))}
    </ol>
  );
  return (
    <>
      <div className="row">
        <Button loading={run.isPending} onClick={() => run.mutate()}>
          {run.data ? "重新预览" : `预览改按第 ${view.version} 版办理的结果`}
        </Button>
        <span role="status">
          {run.data ? `${rows.length} 件中 ${ready.length} 件可调整` : progress}
          {later > 0 && `，${later} 件暂缓调整`}
          {movable.length > casesPerOrder && `。每批最多 ${casesPerOrder} 件，其余办件请在本批调整完成后提交`}
        </span>
      </div>
      {run.error && <Alert type="warning" showIcon title={errorMessage(run.error)} />}
      {view.may_edit && movable.length > 1 && (
        <Checkbox checked={left.length === 0} onChange={(e) => setLeft(e.target.checked ? [] : movable)}>
          全选
        </Checkbox>
      )}
      {refused.length > 0 && list(refused)}
      {rows.some((r) => r.standard) && ready.length > 0 ? (
        <details>
          <summary>可调整办件（{ready.length} 件）</summary>
          {list(ready)}
        </details>
      ) : (
        list(ready)
      )}
      {view.may_edit && readers.length > 0 && (
        <Checkbox checked={readersAgreed} onChange={(e) => setReadersAgreed(e.target.checked)}>
          同意：{readers.join("；")}
        </Checkbox>
      )}
      {view.may_edit && movable.length > 0 && (
        <ReasonForm
          id="def-migration-reason"
          className="stack"
          placeholder="将写入各办件的办理记录"
          value={reason}
          onChange={setReason}
          missing={[
            ...(cases.length > 0 ? [] : ["请选择办件"]),
            ...(readers.length === 0 || readersAgreed ? [] : ["请确认保密字段的查看范围"]),
            ...(!isStandard || from ? [] : ["请选择新标准的执行日期"]),
            ...(reason.trim() ? [] : ["请写明理由"]),
          ]}
          mutation={ordering}
          submit={isStandard ? `提请确认新标准（${cases.length} 件）` : usualSubmit}
          note={<span className="muted">调整后无法恢复为原版本。</span>}
          onSend={() => ordering.mutateAsync()}
        >
          {isStandard && (
            <StandardDay figures={figures} imported={run.data?.imported ?? 0} value={from} onChange={setFrom} />
          )}
        </ReasonForm>
      )}
    </>
  );
}

function Proposed({ kind, order, onDecided }: { kind: string; order: Order; onDecided: (order: Order) => void }) {
  const { run, progress } = usePreview(kind);
  const { mutate: start } = run;
  useEffect(() => start(), [start]);
  const [reason, setReason] = useState<string>();
  const deciding = useMutation({
    mutationFn: (agree: boolean) =>
      data(
        api.POST("/api/v1/definitions/{kind}/migration/review", {
          params: { path: { kind }, header: once() },
          body: { id: order.id ?? "", agree, reason },
        }),
      ),
    onSuccess: onDecided,
  });
  const figures = [...new Set(run.data?.rows.flatMap((r) => r.standard ?? []))];
  const error = run.error ?? (reason === undefined ? deciding.error : null);
  return (
    <>
      <p>
        {order.by} 提请将 {order.cases.length} 件改按第 {order.version} 版办理，
        {order.may_confirm ? "请您复核" : "待运行监控或另一位系统管理员复核"}。理由：{order.reason}
      </p>
      {order.from && (
        <p>
          其中的新标准自 {order.from} 起执行，复核后还须由审批岗位确认。{figures.join("；")}
        </p>
      )}
      {order.new_readers && (
        <Alert type="warning" showIcon title="调整后，可查看保密字段的岗位将增加，详见下方各办件的说明。" />
      )}
      {run.isPending && <p role="status">{progress}</p>}
      <ol className="versions">
        {run.data?.rows
          .filter((r) => order.cases.some((c) => c.case === r.case))
          .map((r) => (
            <li key={r.case} className="version">
              {r.case}
              <Outcome row={r} />
            </li>
          ))}
      </ol>
      {error && <Alert type="warning" showIcon title={errorMessage(error)} />}
      {reason !== undefined ? (
        <ReasonForm
          id="def-migration-declined"
          className="stack"
          value={reason}
          onChange={setReason}
          missing={reason.trim() ? [] : ["请写明理由"]}
          mutation={deciding}
          submit={order.mine ? "撤回" : "退回"}
          danger
          onSend={() => deciding.mutateAsync(false)}
          onCancel={() => setReason(undefined)}
        />
      ) : (
        <div className="row">
          {order.may_confirm && (
            <Button type="primary" loading={deciding.isPending} onClick={() => deciding.mutate(true)}>
              同意改按新版办理
            </Button>
          )}
          {(order.may_confirm || order.mine) && (
            <Button onClick={() => setReason("")}>{order.mine ? "撤回…" : "不同意，退回…"}</Button>
          )}
        </div>
      )}
    </>
  );
}

/** A new standard waits for the posts that confirm it, or for its day. */
function Waiting({ view, order }: { view: View; order: Order }) {
  const [reason, setReason] = useState<string>();
  const withdrawing = useWrite(keys.definitionMigration(view.kind), () =>
    data(
      api.POST("/api/v1/definitions/{kind}/migration/review", {
        params: { path: { kind: view.kind }, header: once() },
        body: { id: order.id ?? "", agree: false, reason },
      }),
    ),
  );
  return (
    <>
      <p role="status">
        新标准自 {order.from} 起执行，
        {order.awaited ? `待${order.awaited.join("、")}确认` : "已确认，届时自动调整"}。
      </p>
      {view.may_edit && reason === undefined && (
        <div className="row">
          <Button onClick={() => setReason("")}>撤回…</Button>
        </div>
      )}
      {reason !== undefined && (
        <ReasonForm
          id="def-migration-withdrawn"
          className="stack"
          value={reason}
          onChange={setReason}
          missing={reason.trim() ? [] : ["请写明理由"]}
          mutation={withdrawing}
          submit="撤回"
          danger
          onSend={() => withdrawing.mutateAsync()}
          onCancel={() => setReason(undefined)}
        />
      )}
    </>
  );
}

export function Results({ order }: { order: Order }) {
  const moved = order.cases.filter((c) => c.moved).length;
  const refused = order.cases.filter((c) => c.refusal).length;
  if (order.state === "waiting" && moved + refused === 0) {
    return null;
  }
  const refusedFirst = [...order.cases.filter((c) => c.refusal), ...order.cases.filter((c) => !c.refusal)];
  return (
    <details open={refused > 0}>
      <summary>
        {order.state === "finished" ? "上一批" : "正在调整"}：共 {order.cases.length} 件，{moved} 件已改按第{" "}
        {order.version} 版办理{refused > 0 && `，${refused} 件未调整`}
      </summary>
      {refusedFirst.map((c) => (
        <p key={c.case}>
          {c.case}：{c.moved ? "已调整" : (c.refusal ?? "待调整")}
          {c.refusal && c.tried_at ? "（具备条件后自动调整）" : ""}
        </p>
      ))}
    </details>
  );
}

/** It appears as soon as a published version leaves cases on older ones. */
export function Migration({ view }: { view: View }) {
  const { kind } = view;
  const client = useQueryClient();
  const params = { path: { kind } };
  const queryKey = keys.definitionMigration(kind);
  const { data: order } = useQuery({
    queryKey,
    queryFn: () => data(api.GET("/api/v1/definitions/{kind}/migration", { params })),
    enabled: view.version > 1,
    gcTime: 0,
  });
  const moving = useWrite(keys.definition(kind), async (from: Order) => {
    client.setQueryData(queryKey, from);
    for (let now = from; now.state === "running"; client.setQueryData(queryKey, now)) {
      now = await data(api.POST("/api/v1/definitions/{kind}/migration/progress", { params }));
    }
  });
  const behind = view.versions.reduce((n, v) => n + (v.version < view.version ? v.running : 0), 0);
  const hasOldStandard = view.versions.some((v) => v.running > 0 && view.old_standards?.includes(v.version));
  const behindTitle = `${behind} 个在办件仍按旧版办理${hasOldStandard ? "，尚未执行新标准" : ""}`;
  const waiting = order?.state === "proposed" || order?.state === "running" || order?.state === "waiting";
  if (!order || (behind === 0 && !waiting && moving.isIdle)) {
    return null;
  }
  return (
    <section className="panel panel-pad stack" aria-label="在办件改按新版办理">
      <h2>{behind > 0 ? behindTitle : `在办件均按第 ${view.version} 版办理`}</h2>
      {order.state === "declined" && <Alert type="warning" showIcon title={`上一批未调整：${order.declined}`} />}
      {order.state === "proposed" && <Proposed kind={kind} order={order} onDecided={moving.mutate} />}
      {order.state === "waiting" && <Waiting view={view} order={order} />}
      {(order.state === "running" || order.state === "waiting" || order.state === "finished") && (
        <Results order={order} />
      )}
      {moving.error && <Alert type="warning" showIcon title={errorMessage(moving.error)} />}
      {order.state === "running" && (
        <div className="row">
          <Button type="primary" loading={moving.isPending} onClick={() => moving.mutate(order)}>
            继续调整
          </Button>
        </div>
      )}
      {!waiting && behind > 0 && <Choice key={view.version} view={view} onOrdered={moving.mutate} />}
    </section>
  );
}

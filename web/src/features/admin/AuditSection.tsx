import { useMutation } from "@tanstack/react-query";
import { Alert, Button, Select } from "antd";
import { api, data } from "../../api/client";
import { errorMessage } from "../../api/errors";
import { keys } from "../../api/keys";
import type { AuditEntry } from "../../api/types";
import { DayInput } from "../../components/DayInput";
import { WorkbookButton } from "../../components/Downloads";
import { TextFilter } from "../../components/Filters";
import { EmptyState } from "../../components/Loaded";
import { LoadedPages } from "../../components/LoadedList";
import { useFilters } from "../../components/useFilters";
import { usePages } from "../../components/usePages";
import { withBase } from "../../lib/base";
import { longMoment } from "../../lib/dates";
import { compact } from "../../lib/filters";
import { auditKinds } from "../../lib/names";

/** The audit log of actions outside of cases, each with its actor, address and changed values. */
export function AuditSection() {
  const [search, set] = useFilters();
  const of = (name: string) => search.get(name) ?? undefined;
  const kind = Object.keys(auditKinds).find((k): k is AuditEntry["kind"] => k === of("kind"));
  const filter = compact({
    person: of("person"),
    thing: of("thing"),
    kind,
    from: of("from"),
    to: of("to"),
  });
  const hasReadings = Boolean(filter.person || filter.thing || kind);
  const pages = usePages<AuditEntry>(keys.auditLog(filter), (after) =>
    data(api.GET("/api/v1/deeds", { params: { query: { ...filter, ...(after && { after }) } } })),
  );
  return (
    <>
      <div className="admin-bar">
        <Verify />
        <WorkbookButton href={withBase(`/api/v1/deeds.xlsx?${new URLSearchParams({ ...filter })}`)} />
      </div>
      <search className="admin-bar audit-filters" aria-label="筛选操作日志">
        <TextFilter name="thing" placeholder="居民姓名、办件编号或其他对象" label="操作对象" width={260} />
        <TextFilter name="person" placeholder="操作人姓名或账号" label="操作人" width={190} />
        <Select
          aria-label="类别"
          value={kind ?? ""}
          onChange={(k) => set({ kind: k || undefined })}
          style={{ width: 130 }}
          options={[
            { value: "", label: "全部类别" },
            ...Object.entries(auditKinds).map(([value, label]) => ({ value, label })),
          ]}
        />
        <span className="audit-days">
          <DayInput label="开始日期" value={of("from")} onChange={(from) => set({ from: from || undefined })} />
          至
          <DayInput label="结束日期" value={of("to")} onChange={(to) => set({ to: to || undefined })} />
        </span>
      </search>
      {!hasReadings && (
        <p className="muted">
          查看保密字段和附件、打印或下载文书的记录未列出。请按操作对象、操作人或类别「查阅办件」查询。
        </p>
      )}
      <LoadedPages
        pages={pages}
        rows={8}
        empty={<EmptyState title="暂无符合条件的记录" hint="请调整查询条件。名单和保密字段中的姓名不在查询范围内。" />}
      >
        {(entries) => (
          <ol className="audit-entries">
            {entries.map((d) => (
              <AuditLine key={d.seq} of={d} />
            ))}
          </ol>
        )}
      </LoadedPages>
    </>
  );
}

/** The number of characters from which the cases of an export are folded. */
const longestShownList = 120;

function AuditLine({ of: d }: { of: AuditEntry }) {
  return (
    <li className="audit-entry">
      <p className="muted num">{longMoment(d.at)}</p>
      <div>
        <p>
          <strong>{d.by.name || "未登录用户"}</strong> {d.what}
          {(d.name || d.thing) && (
            <>
              ：{d.name}
              {d.thing && d.thing !== d.name && d.kind !== "refusal" && <span className="muted num"> {d.thing}</span>}
            </>
          )}
        </p>
        {d.changes.map((c) =>
          d.kind === "export" && c.after.length > longestShownList ? (
            <details key={c.name} className="audit-change">
              <summary>{c.name}编号</summary>
              {c.after}
            </details>
          ) : (
            <p key={c.name} className="audit-change">
              {c.name}：{c.before && <del>{c.before}</del>} {c.after || "（无）"}
            </p>
          ),
        )}
        <p className="muted">
          {[d.by.user && `账号 ${d.by.user}`, d.post, d.address && `来源地址 ${d.address}`].filter(Boolean).join(" · ")}
        </p>
      </div>
      <span className="tag tag-grey">{auditKinds[d.kind]}</span>
    </li>
  );
}

/** A button that verifies the hash chain of the audit log. */
function Verify() {
  const verify = useMutation({ mutationFn: () => data(api.GET("/api/v1/deeds/verify")) });
  const v = verify.data;
  return (
    <>
      {verify.error && <Alert type="warning" showIcon title={errorMessage(verify.error)} />}
      {v?.ok && <Alert type="info" showIcon title={`${v.events} 条记录完整，未被改动`} />}
      {v && !v.ok && (
        <Alert
          type="error"
          showIcon
          title={`记录已被改动：${v.broken.map((b) => (b.seq ? `第 ${b.seq} 条，${b.why}` : b.why)).join("；")}`}
        />
      )}
      <Button loading={verify.isPending} onClick={() => verify.mutate()}>
        检查记录是否被改动
      </Button>
    </>
  );
}

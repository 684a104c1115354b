import { Select } from "antd";
import { Link } from "react-router";
import { api, data } from "../../api/client";
import { keys } from "../../api/keys";
import { useProcedures } from "../../api/procedures";
import type { Schemas } from "../../api/types";
import { useToday } from "../../app/now";
import { useMe } from "../../app/session";
import { DayInput } from "../../components/DayInput";
import { ExportButton } from "../../components/ExportButton";
import { SelectFilter } from "../../components/Filters";
import { ListPage } from "../../components/ListPage";
import { PlainTable } from "../../components/PlainTable";
import { paymentStates, StateTag } from "../../components/payments/PaymentTable";
import { UnitSelect } from "../../components/UnitSelect";
import { useFilters } from "../../components/useFilters";
import { usePages } from "../../components/usePages";
import { useUnits } from "../../components/useUnits";
import { compact, oneOf } from "../../lib/filters";
import { formatYuan } from "../../lib/money";
import { namedPeriods } from "../../lib/periods";
import "./payments.css";

const states = ["paid", "due", "returned"] as const;

/** The one list of payments: what was paid, is due or has come back in a period, with totals. */
export function Component() {
  const [search, set] = useFilters();
  const own = useOwnUnit();
  const [thisYear] = namedPeriods(useToday());
  const isChosen = ["from", "to", "dates"].some((name) => search.has(name));
  const query = compact({
    from: isChosen ? (search.get("from") ?? undefined) : thisYear?.from,
    to: isChosen ? (search.get("to") ?? undefined) : thisYear?.to,
    unit: search.get("unit") ?? (search.has("units") ? undefined : own),
    kind: search.get("kind") ?? undefined,
    state: oneOf(search.get("state"), states),
  });
  const pages = usePages(keys.payments(query), (after) =>
    data(api.GET("/api/v1/payments", { params: { query: { ...query, ...compact({ after }), limit: 100 } } })),
  );
  const kinds = (useProcedures().data ?? []).map((p) => ({ value: p.kind, label: p.name }));

  return (
    <ListPage
      title="付款"
      hint="已发放和已退票的按支付日期计入期间，待发放的按付款期限。"
      actions={
        <ExportButton request={() => api.GET("/api/v1/payments.xlsx", { params: { query }, parseAs: "blob" })} />
      }
      filters={
        <>
          <PeriodFilter from={query.from ?? ""} to={query.to ?? ""} />
          <UnitSelect
            label="付款单位（含下级）"
            placeholder="付款单位（含下级）"
            width={180}
            value={query.unit}
            onChange={(unit) => set({ unit, units: unit ? "" : "all" })}
          />
          <SelectFilter name="kind" label="事项" width={150} options={kinds} popupMatchSelectWidth={false} />
          <SelectFilter
            name="state"
            label="状态"
            width={100}
            value={query.state}
            options={states.map((value) => ({ value, label: paymentStates[value] }))}
          />
        </>
      }
      pages={pages}
      above={pages.data?.length ? <Totals of={pages.first?.totals ?? []} /> : null}
      emptyTitle="本年暂无付款"
      empty="在办件或合同中登记付款后，自动列于此处。"
      widen="可选择「全部日期」。"
    >
      {(rows) => (
        <div className="table-scroll">
          <PlainTable
            className="plain-table payment-list"
            caption="付款"
            titles={["日期", "名称", "收款人", "金额（元）", "状态", "付款单位", "凭证和备注"]}
          >
            {rows.map((row) => (
              <Row key={row.id} of={row} />
            ))}
          </PlainTable>
        </div>
      )}
    </ListPage>
  );
}

/** The street or community of the reader's posts, if there is just one. The list begins with what that unit pays. */
function useOwnUnit(): string | undefined {
  const { posts } = useMe();
  const [own, other] = (useUnits().data ?? []).filter((u) => posts.some((post) => post.unit === u.code));
  return !other && (own?.level === "street" || own?.level === "community") ? own.code : undefined;
}

/** Chooses a named period or any two days. Without either day the address says `dates=all`. */
function PeriodFilter({ from, to }: { from: string; to: string }) {
  const [, set] = useFilters();
  const choose = (first: string, last: string) => set({ from: first, to: last, dates: first || last ? "" : "all" });
  const periods = [...namedPeriods(useToday()), { label: "全部日期", from: "", to: "" }];
  return (
    <>
      <Select
        aria-label="期间"
        placeholder="自选日期"
        value={periods.find((p) => p.from === from && p.to === to)?.label}
        options={periods.map((p) => ({ value: p.label, label: p.label }))}
        onChange={(label) => {
          const chosen = periods.find((p) => p.label === label);
          choose(chosen?.from ?? "", chosen?.to ?? "");
        }}
        style={{ width: 110 }}
      />
      <DayInput label="起始日期" value={from} onChange={(day) => choose(day, to)} />
      <DayInput label="截止日期" value={to} min={from} onChange={(day) => choose(from, day)} />
    </>
  );
}

function Totals({ of: totals }: { of: Schemas["PaymentTotal"][] }) {
  return (
    <p className="payment-totals num" role="status">
      {totals.map((t) => (
        <span key={t.state}>
          {paymentStates[t.state]} {t.count} 笔，
          <strong>{t.fen === undefined ? "无法合计" : `${formatYuan(t.fen)} 元`}</strong>
          {t.unknown ? <span className="muted">（不含未列出金额的 {t.unknown} 笔）</span> : null}
        </span>
      ))}
    </p>
  );
}

function Row({ of: row }: { of: Schemas["ListedPayment"] }) {
  const page = row.contract
    ? `/contracts/${encodeURIComponent(row.contract)}`
    : `/cases/${encodeURIComponent(row.case ?? "")}#payments`;
  const remarks = [row.voucher, ...(row.notes ?? [])].filter(Boolean).join("；");
  return (
    <tr>
      <td className="num">{row.day ? `${row.day}${row.state === "due" ? " 前" : ""}` : "—"}</td>
      <th scope="row" title={`${row.kind_name}：${row.title} ${row.purpose}`}>
        <Link to={page}>{row.title}</Link> <span className="muted">{row.purpose}</span>
      </th>
      <td title={row.payee}>{row.payee}</td>
      <td className="num" title={row.no_sum}>
        {row.no_sum ?? formatYuan(row.fen)}
      </td>
      <td>
        <StateTag state={row.state} />
      </td>
      <td title={row.unit_name}>{row.unit_name}</td>
      <td title={remarks}>{remarks}</td>
    </tr>
  );
}

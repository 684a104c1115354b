import { Button, Select, Tabs } from "antd";
import { useState } from "react";
import { WorkbookButton } from "../../components/Downloads";
import { TextFilter, UnitFilter } from "../../components/Filters";
import { EmptyState, Loaded } from "../../components/Loaded";
import { LoadedPages } from "../../components/LoadedList";
import { PageHead } from "../../components/PageHead";
import { useFilters } from "../../components/useFilters";
import { useUnitName } from "../../components/useUnitName";
import { compact } from "../../lib/filters";
import { type Register, type RowFilter, useRegisters, useRows, workbookLink } from "./api";
import { RegisterImport, useTargets } from "./RegisterImport";
import { RowDrawer } from "./RowDrawer";
import { RowTable } from "./RowTable";
import "./registers.css";

const unfiltered = { unit: undefined, state: undefined, text: undefined, row: undefined };

/** Shows the registers (台账), which are tables that cases fill. Each row names the cases that wrote it. */
export function Component() {
  const [search, set] = useFilters();
  const unitName = useUnitName();
  const list = useRegisters(search.get("district") ?? undefined);
  const districts = list.data?.districts ?? [];
  const targets = useTargets().data ?? [];
  const [importing, setImporting] = useState(false);
  return (
    <div className="page">
      <PageHead title="台账" help="台账根据办件自动生成，支持导入已有表格。">
        {targets.length > 0 && (
          <Button onClick={() => setImporting(!importing)}>{importing ? "收起导入" : "导入台账"}</Button>
        )}
        {districts.length > 1 && (
          <Select
            aria-label="区"
            value={list.data?.district}
            onChange={(district) => set({ ...unfiltered, register: undefined, district })}
            options={districts.map((code) => ({ value: code, label: unitName(code) }))}
            style={{ width: 160 }}
          />
        )}
      </PageHead>
      {importing && <RegisterImport targets={targets} shown={search.get("register") ?? list.data?.items[0]?.title} />}
      <Loaded query={list} rows={8}>
        {({ district, items }) => {
          const shown = items.find((r) => r.title === search.get("register")) ?? items[0];
          return shown ? (
            <Tabs
              activeKey={shown.title}
              onChange={(register) => set({ ...unfiltered, register })}
              items={items.map((r) => ({
                key: r.title,
                label: (
                  <>
                    {r.title} <span className="muted num">{r.rows}</span>
                  </>
                ),
                children: r === shown && <Rows district={district} of={r} />,
              }))}
            />
          ) : (
            <div className="panel">
              <EmptyState title="暂无您可查看的台账" hint="办件流转至记入台账的环节后，记录将在此显示。" />
            </div>
          );
        }}
      </Loaded>
    </div>
  );
}

function Rows({ district, of: register }: { district: string; of: Register }) {
  const [search, set] = useFilters();
  const given = (name: string) => search.get(name) ?? undefined;
  const narrowed = compact({ unit: given("unit"), state: given("state"), text: given("text") });
  const filter: RowFilter = { district, register: register.title, ...narrowed };
  const pages = useRows(filter);
  const row = given("row");
  return (
    <div className="stack">
      <search className="filters" aria-label={`筛选${register.title}`}>
        <TextFilter label="搜索台账" placeholder="名称、内容或办件编号" />
        <UnitFilter label="记入单位（含下级）" placeholder="全部单位" width={170} />
        {register.states.length > 0 && (
          <Select
            aria-label="状态"
            value={filter.state ?? ""}
            onChange={(state) => set({ state: state || undefined })}
            options={[{ value: "", label: "全部状态" }, ...register.states.map((s) => ({ value: s, label: s }))]}
            style={{ width: 130 }}
          />
        )}
        <WorkbookButton className="register-export" href={workbookLink(filter)} />
      </search>
      <div className="panel">
        <LoadedPages
          pages={pages}
          rows={8}
          empty={
            <EmptyState
              title="暂无符合条件的记录"
              hint="可缩短关键字，或选择上级单位。"
              action={<Button onClick={() => set(unfiltered)}>清除筛选</Button>}
            />
          }
        >
          {(rows) => <RowTable of={register} rows={rows} onOpen={(id) => set({ register: register.title, row: id })} />}
        </LoadedPages>
      </div>
      {row && <RowDrawer district={district} of={register} id={row} onClose={() => set({ row: undefined })} />}
    </div>
  );
}

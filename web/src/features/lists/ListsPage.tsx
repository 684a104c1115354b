import { Button, Select } from "antd";
import { useState } from "react";
import type { ListVersion } from "../../api/types";
import { useMe } from "../../app/session";
import { EmptyState, Loaded } from "../../components/Loaded";
import { PageHead } from "../../components/PageHead";
import { useFilters } from "../../components/useFilters";
import { useUnits } from "../../components/useUnits";
import { dayOf, shortDay } from "../../lib/dates";
import { useList, useVersions } from "./api";
import { DiffView } from "./DiffView";
import { ItemTable } from "./ItemTable";
import { ListEditor } from "./ListEditor";
import { ListImport } from "./ListImport";
import { ListQuestion } from "./ListQuestion";
import "./lists.css";

/**
 * The page of a district's work lists (清单), which say what work departments may ask of a community and what they may
 * not. Users search the lists and compare their versions here, and those who maintain them edit them.
 */
export function Component() {
  const versions = useVersions();
  return (
    <div className="page">
      <PageHead title="清单" help="清单以外的工作须先申请准入，负面清单的工作不得交由社区承担。" />
      <Loaded query={versions} rows={8}>
        {(all) => <Lists versions={all} />}
      </Loaded>
    </div>
  );
}

function Lists({ versions }: { versions: ListVersion[] }) {
  const me = useMe();
  const units = useUnits().data ?? [];
  const [search, set] = useFilters();
  const districts = [...new Set(versions.map((v) => v.district))];
  const home = [me.active, ...me.posts].map((p) => units.find((u) => u.code === p.unit)?.district).find(Boolean) ?? "";
  const wanted = search.get("district") ?? home;
  const district = districts.includes(wanted) ? wanted : home || (districts[0] ?? "");
  const [importing, setImporting] = useState(false);
  const [editing, setEditing] = useState(false);
  const keeps = me.may.keep_list && district === home;
  const own = versions.filter((v) => v.district === district);
  const newest = own[0]?.version ?? "";
  const version = own.some((v) => v.version === search.get("version")) ? (search.get("version") ?? newest) : newest;
  const meta = own.find((v) => v.version === version);
  const current = useList(district, newest).data;
  const onlyAdmitted = current !== undefined && (current.items ?? []).every((item) => item.case);
  const base = search.get("base") ?? undefined;
  const name = (code: string) => units.find((u) => u.code === code)?.name ?? code;

  if (keeps && editing) {
    return <ListEditor district={district} onDone={() => setEditing(false)} />;
  }
  return (
    <>
      <ListQuestion district={district} q={search.get("q") ?? ""} onAsk={(q) => set({ q })} />
      {keeps && (own.length === 0 || onlyAdmitted) && (
        <section className="panel panel-pad stack" aria-labelledby="starter-title">
          <h2 id="starter-title">使用参考清单</h2>
          <p className="muted">本区如尚无清单，可采用依据《城市居民委员会组织法》整理的参考清单，修改后公布。</p>
          <div className="row">
            <Button onClick={() => setEditing(true)}>编辑参考清单</Button>
          </div>
        </section>
      )}
      {keeps && (importing || own.length === 0) && <ListImport district={district} first={own.length === 0} />}
      {own.length === 0 ? (
        !keeps && (
          <div className="panel">
            <EmptyState
              title="本区暂无清单"
              hint="请由准入办导入清单或采用参考清单，之后方可核对事项能否交由社区承担。"
            />
          </div>
        )
      ) : (
        <div className="panel">
          <div className="lists-bar">
            {districts.length > 1 && (
              <Select
                aria-label="区"
                value={district}
                onChange={(d) => set({ district: d, version: undefined, base: undefined })}
                options={districts.map((d) => ({ value: d, label: name(d) }))}
                style={{ minWidth: 140 }}
              />
            )}
            <span className="field-inline">
              <label htmlFor="list-version">版本</label>
              <Select
                id="list-version"
                value={version}
                onChange={(v) => set({ version: v === newest ? undefined : v, base: undefined })}
                options={own.map((v, i) => ({
                  value: v.version,
                  label: `${v.version}${i === 0 ? "（现行）" : ""} ${shortDay(dayOf(v.published))}`,
                }))}
                style={{ minWidth: 220 }}
              />
            </span>
            <span className="field-inline">
              <label htmlFor="list-base">对比版本</label>
              <Select
                id="list-base"
                allowClear
                placeholder="不对比"
                value={base}
                onChange={(v?: string) => set({ base: v })}
                options={own.filter((v) => v.version !== version).map((v) => ({ value: v.version, label: v.version }))}
                style={{ minWidth: 120 }}
                notFoundContent="暂无其他版本"
              />
            </span>
            {keeps && <Button onClick={() => setEditing(true)}>修改清单</Button>}
            {keeps && !importing && <Button onClick={() => setImporting(true)}>导入新版清单</Button>}
            {meta && (
              <p className="muted lists-why">
                {meta.why}
                {meta.by ? `（${meta.by} 公布）` : ""}
              </p>
            )}
          </div>
          {base ? (
            <DiffView district={district} from={base} to={version} />
          ) : (
            <ListItems
              district={district}
              version={version}
              kind={search.get("list") ?? "duty"}
              onKind={(k) => set({ list: k })}
            />
          )}
        </div>
      )}
    </>
  );
}

interface ItemsProps {
  district: string;
  version: string;
  kind: string;
  onKind: (kind: string | undefined) => void;
}

function ListItems({ district, version, kind, onKind }: ItemsProps) {
  const query = useList(district, version);
  return (
    <Loaded query={query} rows={8}>
      {(list) => <ItemTable items={list.items ?? []} kind={kind} onKind={onKind} />}
    </Loaded>
  );
}

import { Select } from "antd";
import { Loaded } from "../../components/Loaded";
import { useFilters } from "../../components/useFilters";
import { useTemplates } from "./api";
import { Placeholders } from "./Placeholders";
import { TemplateFiles } from "./TemplateFiles";
import "./doctemplates.css";

/** The district's Word templates: one kind of document at a time. */
export function DocumentTemplates() {
  const [search, set] = useFilters();
  return (
    <div className="panel-pad stack">
      <Loaded query={useTemplates(search.get("district") ?? undefined)} rows={8}>
        {({ district, districts, kinds }) => {
          const kind = kinds.find((k) => k.key === search.get("kind")) ?? kinds[0];
          return (
            <>
              <div className="row doctemplate-choice">
                {districts.length > 1 && (
                  <Select
                    aria-label="所属区"
                    value={district}
                    onChange={(code) => set({ district: code })}
                    options={districts.map((d) => ({ value: d.code, label: d.name }))}
                  />
                )}
                <Select
                  aria-label="文书"
                  value={kind?.key ?? null}
                  virtual={false}
                  onChange={(key) => set({ kind: key ?? undefined })}
                  options={kinds.map((k) => ({
                    value: k.key,
                    label: k.versions[0]?.name ? `${k.title}（本区模板）` : k.title,
                  }))}
                />
                {kind && kind.procedures.length > 0 && <span className="muted">用于{kind.procedures.join("、")}</span>}
              </div>
              {kind && (
                <div className="doctemplate">
                  <TemplateFiles key={`${district} ${kind.key}`} district={district} kind={kind} />
                  <Placeholders of={kind.placeholders} />
                </div>
              )}
            </>
          );
        }}
      </Loaded>
    </div>
  );
}

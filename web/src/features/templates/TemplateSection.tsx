import { Select } from "antd";
import { useSearchParams } from "react-router";
import type { MessageTemplate, TemplateField } from "../../api/types";
import { Loaded } from "../../components/Loaded";
import { useTemplates } from "./api";
import { TemplateEditor } from "./TemplateEditor";
import "./templates.css";

/** The admin section for the wording of notifications. All channels use the same template, each in its own layout. */
export function TemplateSection() {
  const query = useTemplates();
  return (
    <Loaded query={query} rows={8}>
      {(list) => <Chosen items={list.items} fields={list.fields} />}
    </Loaded>
  );
}

function Chosen({ items, fields }: { items: MessageTemplate[]; fields: TemplateField[] }) {
  const [params, setParams] = useSearchParams();
  const chosen = items.find((t) => t.kind === params.get("kind")) ?? items[0];
  const choose = (kind: string) => setParams({ kind }, { replace: true, preventScrollReset: true });
  if (!chosen) {
    return null;
  }
  return (
    <div className="templates">
      <nav aria-label="通知类型" className="templates-list">
        {items.map((t) => (
          <button
            key={t.kind}
            type="button"
            className={`templates-item${t === chosen ? " templates-item-on" : ""}`}
            aria-current={t === chosen ? "true" : undefined}
            onClick={() => choose(t.kind)}
          >
            {t.title} {t.changed && <span className="tag tag-accent">已修改</span>}
          </button>
        ))}
      </nav>
      <div className="templates-select">
        <Select
          aria-label="通知类型"
          value={chosen.kind}
          virtual={false}
          onChange={choose}
          options={items.map((t) => ({ value: t.kind, label: t.changed ? `${t.title}（已修改）` : t.title }))}
        />
      </div>
      <TemplateEditor key={chosen.kind} template={chosen} fields={fields} />
    </div>
  );
}

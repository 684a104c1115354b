import { Checkbox, Select, type SelectProps } from "antd";
import type { ReactNode } from "react";
import type { Unit } from "../api/types";
import { unitGroups } from "../lib/units";
import { useUnitName } from "./useUnitName";
import { useUnits } from "./useUnits";
import "./units.css";

interface Props extends Omit<SelectProps<string[]>, "value" | "onChange" | "options"> {
  offered: Unit[];
  value: string[];
  onChange: (codes: string[]) => void;
  /** Stands beside 全选 and 清空. */
  more?: ReactNode;
}

/** Selects several of the offered units: by name, street by street, or all at once. */
export function UnitsSelect({ offered, value, onChange, more, ...select }: Props) {
  const units = useUnits();
  const unitName = useUnitName();
  const groups = unitGroups(offered, units.data ?? []);
  return (
    <div className="units">
      <Select
        {...select}
        mode="multiple"
        value={value}
        loading={units.isPending}
        showSearch={{ optionFilterProp: "label" }}
        placeholder="可以多选，输入名称查找"
        notFoundContent="暂无可选的单位"
        maxTagCount={30}
        maxTagPlaceholder={(hidden) => `另有 ${hidden.length} 个`}
        labelRender={({ value: code }) => unitName(String(code))}
        style={{ width: "100%" }}
        options={groups.map(({ label, options }) => ({ label, title: label, options }))}
        onChange={(codes) => onChange(codes)}
      />
      {!select.disabled && (
        <div className="units-bar">
          <button type="button" className="link-button" onClick={() => onChange(offered.map((u) => u.code))}>
            全选
          </button>
          <button type="button" className="link-button" disabled={value.length === 0} onClick={() => onChange([])}>
            清空
          </button>
          <span className="muted">已选 {value.length} 个</span>
          {more}
        </div>
      )}
      {!select.disabled && groups.length > 1 && (
        <div className="units-bar">
          {groups.map(({ code, label, options }) => {
            const own = options.map((o) => o.value);
            const others = value.filter((v) => !own.includes(v));
            const chosen = value.length - others.length;
            return (
              <Checkbox
                key={code}
                checked={chosen === own.length}
                indeterminate={chosen > 0 && chosen < own.length}
                onChange={(e) => onChange(e.target.checked ? [...others, ...own] : others)}
              >
                {label} <span className="muted num">{`${chosen}/${own.length}`}</span>
              </Checkbox>
            );
          })}
        </div>
      )}
    </div>
  );
}

import { TreeSelect } from "antd";
import { useMemo } from "react";
import type { Unit } from "../api/types";
import { useMe } from "../app/session";
import { districtUnits, ownUnits, unitTree } from "../lib/units";
import { useUnits } from "./useUnits";

/** Up to this many units the whole tree is open. */
const few = 60;

interface Props {
  value?: string;
  onChange?: (code: string | undefined) => void;
  placeholder?: string;
  label: string;
  width?: number | string;
  id?: string;
  /** For something new: a unit out of use cannot be chosen. */
  forNew?: boolean;
}

/** Selects one unit of the own district, searchable by name. The own units come first; the rest is folded below them. */
export function UnitSelect({
  value,
  onChange,
  placeholder = "选择单位",
  label,
  width = 200,
  id,
  forNew = false,
}: Props) {
  const { data, isPending } = useUnits();
  const { posts } = useMe();
  const { tree, open } = useMemo(() => {
    const near = districtUnits(data ?? [], posts);
    const own = forNew ? near : ownUnits(data ?? [], posts);
    const others = near.filter((u) => !own.includes(u));
    const selectable = (u: Unit) => !(forNew && u.disabled);
    const tops = unitTree(own, selectable);
    const rest = { value: "/others", title: "本区其他单位", selectable: false, children: unitTree(others, selectable) };
    const opened = near.length <= few ? [rest.value, ...near.map((u) => u.code)] : tops.map((node) => node.value);
    return { tree: others.length > 0 ? [...tops, rest] : tops, open: opened };
  }, [data, posts, forNew]);
  return (
    <TreeSelect
      key={String(isPending)}
      id={id}
      aria-label={label}
      value={value || undefined}
      onChange={(v: string | undefined) => onChange?.(v)}
      treeData={tree}
      loading={isPending}
      showSearch={{ treeNodeFilterProp: "title" }}
      allowClear
      treeDefaultExpandedKeys={open}
      placeholder={placeholder}
      style={{ width, maxWidth: "100%" }}
      popupMatchSelectWidth={280}
    />
  );
}

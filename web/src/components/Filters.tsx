// The filters that many lists have. Each reads and writes its own parameter of the URL.
import { Select, type SelectProps, Tag } from "antd";
import type { ReactNode } from "react";
import { SearchField } from "./SearchField";
import { UnitSelect } from "./UnitSelect";
import { useFilters } from "./useFilters";

interface Props {
  /** The name of the parameter. */
  name: string;
  label: string;
  placeholder: string;
  width: number;
}

/** Searches for a text, in the parameter `text` unless another is named. */
export function TextFilter({
  name = "text",
  label = "按关键字查找",
  ...rest
}: Partial<Omit<Props, "width">> & { placeholder: string; width?: number | string }) {
  const [search, set] = useFilters();
  const value = search.get(name) ?? "";
  return <SearchField {...rest} label={label} value={value} onSearch={(text) => set({ [name]: text })} />;
}

/** Sets the parameter `unit`. */
export function UnitFilter({ label, placeholder = label, width }: Partial<Omit<Props, "name">> & { label: string }) {
  const [search, set] = useFilters();
  const chosen = search.get("unit") ?? undefined;
  return (
    <UnitSelect
      label={label}
      placeholder={placeholder}
      width={width}
      value={chosen}
      onChange={(unit) => set({ unit })}
    />
  );
}

/** Chooses one of its options, or none. Give `value` where the page ignores unknown values of the parameter. */
export function SelectFilter({ name, label, width, ...select }: Omit<Props, "placeholder"> & SelectProps<string>) {
  const [search, set] = useFilters();
  return (
    <Select<string>
      aria-label={label}
      allowClear
      placeholder={label}
      value={search.get(name) ?? undefined}
      onChange={(value) => set({ [name]: value })}
      style={{ width }}
      {...select}
    />
  );
}

/** Shows a parameter that only a link can set. Closing the tag removes the parameter. */
export function FilterTag({ name, children }: { name: string; children: ReactNode }) {
  const [, set] = useFilters();
  return (
    <Tag closable onClose={() => set({ [name]: undefined })}>
      {children}
    </Tag>
  );
}

/** The options of the filter for deadlines that are near (黄牌, yellow card) or have passed (红牌, red card). */
export const cardOptions = [
  { value: "yellow", label: "黄牌" },
  { value: "red", label: "红牌" },
];

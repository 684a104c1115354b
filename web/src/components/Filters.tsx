// The filters that many lists have. Each reads and writes its own parameter of the URL.
import { SearchField } from "./SearchField";
import { UnitSelect } from "./UnitSelect";
import { useFilters } from "./useFilters";

interface Props {
  label: string;
  placeholder: string;
  width: number;
}

/** Sets the parameter `text`. */
export function TextFilter({ label = "按文字查找", ...rest }: Partial<Props> & Pick<Props, "placeholder">) {
  const [search, set] = useFilters();
  return <SearchField {...rest} label={label} value={search.get("text") ?? ""} onSearch={(text) => set({ text })} />;
}

/** Sets the parameter `unit`. */
export function UnitFilter({ label, placeholder = label, width }: Partial<Props> & Pick<Props, "label">) {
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

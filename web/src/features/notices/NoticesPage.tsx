import { Checkbox } from "antd";
import { SelectFilter, TextFilter } from "../../components/Filters";
import { ListPage } from "../../components/ListPage";
import { useFilters } from "../../components/useFilters";
import { useUnits } from "../../components/useUnits";
import { compact, oneOf } from "../../lib/filters";
import { useNotices } from "./api";
import { NoticeItem } from "./NoticeItem";
import "../../components/notice.css";

/** Lists the published notices, each with its period for objections. */
export function Component() {
  const [search, set] = useFilters();
  const districts = (useUnits().data ?? []).filter((u) => u.district === u.code);
  const filter = compact({
    kind: oneOf(search.get("kind"), ["list", "case"] as const),
    district: search.get("district") ?? undefined,
    text: search.get("text") ?? undefined,
    open: search.get("open") === "1",
  });
  const pages = useNotices(filter);
  return (
    <ListPage
      title="公告"
      hint="清单和办件的公告、公示，所有岗位均可查看。"
      pages={pages}
      empty="清单公布、变更或办件发布公告后，将在此列出。"
      widen="可输入标题或正文中的关键字。"
      filters={
        <>
          <TextFilter placeholder="标题、正文" width={230} />
          <SelectFilter
            name="kind"
            label="种类"
            width={140}
            value={filter.kind}
            options={[
              { value: "list", label: "清单公布" },
              { value: "case", label: "办件公告" },
            ]}
          />
          {districts.length > 1 && (
            <SelectFilter
              name="district"
              label="区"
              width={140}
              options={districts.map((d) => ({ value: d.code, label: d.name }))}
            />
          )}
          <Checkbox checked={filter.open === true} onChange={(e) => set({ open: e.target.checked ? "1" : undefined })}>
            仅看公示中或现行公告
          </Checkbox>
        </>
      }
    >
      {(notices) => (
        <ul className="notice-list">
          {notices.map((n) => (
            <NoticeItem key={n.id} notice={n} />
          ))}
        </ul>
      )}
    </ListPage>
  );
}

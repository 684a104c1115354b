import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { Segmented, Select } from "antd";
import { api, data } from "../../api/client";
import { keys } from "../../api/keys";
import type { Briefing } from "../../api/types";
import { Loaded } from "../../components/Loaded";
import { PageHead } from "../../components/PageHead";
import { useFilters } from "../../components/useFilters";
import { plainDay } from "../../lib/dates";
import { compact, oneOf } from "../../lib/filters";
import { Backlog } from "./Backlog";
import { Coming } from "./Coming";
import { Exports } from "./Exports";
import { Figures } from "./Figures";
import { Irregularities } from "./Irregularities";
import { type LinkOf, listLink } from "./links";
import { Rows } from "./Rows";
import "./overview.css";

const periods = [
  { value: "month", label: "本月" },
  { value: "last_month", label: "上月" },
  { value: "quarter", label: "本季度" },
  { value: "year", label: "今年" },
] as const;

/** The leader's page: what is late, whose it is, and whether it is getting better. */
export function Component() {
  const [search, set] = useFilters();
  const area = search.get("area") || undefined;
  const period =
    oneOf(
      search.get("period"),
      periods.map((p) => p.value),
    ) ?? "month";
  const query = { period, ...compact({ area }) };
  const briefing = useQuery({
    queryKey: keys.cases({ briefing: query }),
    queryFn: async () => ({ area, of: await data(api.GET("/api/v1/briefing", { params: { query } })) }),
    placeholderData: keepPreviousData,
    refetchInterval: 60_000,
    staleTime: 0,
  });

  const shown = briefing.data?.of;
  const days = shown?.period.days;
  return (
    <div className="page briefing">
      <PageHead
        title={shown ? `${shown.period.title}办理情况` : "总览"}
        help={shown && `${shown.name}，${plainDay(days?.from)}至${plainDay(days?.to)}，均按办件计数`}
      >
        <Segmented
          aria-label="期间"
          options={[...periods]}
          value={period}
          onChange={(value) => set({ period: value === "month" ? undefined : value })}
        />
        {shown && shown.areas.length > 1 && (
          <Select
            aria-label="单位（含下级）"
            className="briefing-area"
            value={area}
            placeholder={shown.name}
            options={shown.areas.map((a) => ({ value: a.unit, label: a.name }))}
            showSearch={{ optionFilterProp: "label" }}
            popupMatchSelectWidth={220}
            allowClear
            onChange={(unit) => set({ area: unit })}
          />
        )}
        {days && <Exports query={query} days={days} />}
      </PageHead>
      <Loaded query={briefing} rows={8}>
        {(loaded) => <Content of={loaded.of} area={loaded.area} />}
      </Loaded>
    </div>
  );
}

function Content({ of, area }: { of: Briefing; area?: string }) {
  const link: LinkOf = (counted) => listLink(of, area, counted);
  return (
    <>
      {of.besides && <p className="muted">另含{of.besides}，不含其他单位的其余办件。</p>}
      <Figures of={of} link={link} />
      <div className="briefing-pair">
        <Backlog of={of} />
        <Coming of={of} link={link} />
        <Rows title="各单位" noun="个单位" rows={of.units} total={of.total} link={link} overlap="一件可计入多个单位" />
        <Rows title="各事项" noun="类事项" rows={of.kinds} total={of.total} link={link} />
      </div>
      <details>
        <summary>统计口径</summary>
        <ul>
          {of.notes.map((note) => (
            <li key={note}>{note}</li>
          ))}
        </ul>
      </details>
      <Irregularities days={of.period.days} area={area} />
    </>
  );
}

import { queryOptions, useQuery } from "@tanstack/react-query";
import { Button, Input } from "antd";
import { useState } from "react";
import { api, data } from "../../api/client";
import { keys } from "../../api/keys";
import type { Filter } from "../../api/types";
import { EmptyState } from "../../components/Loaded";
import { LoadedPages } from "../../components/LoadedList";
import { PlainTable } from "../../components/PlainTable";
import { usePages } from "../../components/usePages";
import { compact } from "../../lib/filters";
import { uncountedLabels } from "./uncounted";

function readHomes(number: string, filter: Filter<"doorHomes">, after?: string) {
  const query = compact({ ...filter, after, limit: 20 });
  return data(api.GET("/api/v1/polls/{number}/door/homes", { params: { path: { number }, query } }));
}

/** Lists the homes that have not voted. `take` begins the entry of a home's ballot. */
export function DoorHomes({ number, take }: { number: string; take: (voter: string) => void }) {
  const [building, setBuilding] = useState("");
  const pages = usePages(keys.poll(number, "homes", building), (after) =>
    readHomes(number, compact({ building: building || undefined }), after),
  );
  return (
    <section className="panel" aria-labelledby="homes-title">
      <div className="row panel-bar">
        <h2 id="homes-title">待走访住户</h2>
        <Input
          placeholder="按楼号筛选"
          aria-label="楼号"
          maxLength={50}
          style={{ width: 140 }}
          onPressEnter={(e) => setBuilding(e.currentTarget.value.trim())}
          onBlur={(e) => setBuilding(e.currentTarget.value.trim())}
        />
      </div>
      <LoadedPages
        pages={pages}
        rows={4}
        empty={
          <EmptyState title="暂无待走访住户" hint={building ? "请核对楼号，或清空后查看全部。" : "各户均已表决。"} />
        }
      >
        {(homes) => (
          <PlainTable className="plain-table" caption="待走访住户" titles={["票号", "地址", "操作"]}>
            {homes.map((home) => (
              <tr key={home.no}>
                <th scope="row" className="num">
                  {home.no}
                </th>
                <td>
                  {home.address}
                  {home.set_aside && <span className="muted">（{uncountedLabels.aside}）</span>}
                </td>
                <td>
                  {home.waiting ? (
                    "已收票，待确认"
                  ) : (
                    <Button aria-label={`收取 ${home.address} 的表决票`} onClick={() => take(home.no)}>
                      收票
                    </Button>
                  )}
                </td>
              </tr>
            ))}
          </PlainTable>
        )}
      </LoadedPages>
    </section>
  );
}

/** Reads the home of a ballot number. Without a network it fails at once, so that no entry waits for it. */
export function homeQuery(number: string, voter: string) {
  return queryOptions({
    queryKey: keys.poll(number, "home", voter),
    queryFn: () => readHomes(number, { voter }),
    networkMode: "always",
    retry: false,
  });
}

/** Shows the address of a ballot number, so that a slip is seen. It stays empty without a network. */
export function HomeAddress({ number, voter }: { number: string; voter: string }) {
  const { data: page } = useQuery(homeQuery(number, voter));
  const home = page?.items[0];
  return (
    <p aria-live="polite">
      {home && `${home.no} 号：${home.address}${home.voted ? "（已表决）" : ""}`}
      {home?.set_aside && `（${uncountedLabels.aside}）`}
      {page && !home && `清册中未找到 ${voter} 号。`}
    </p>
  );
}

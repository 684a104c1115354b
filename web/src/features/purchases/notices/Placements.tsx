import { Alert, App, Button } from "antd";
import { useState } from "react";
import { useSearchParams } from "react-router";
import type { PlacedNotice } from "../../../api/types";
import type { CaseProps } from "../../../app/feature";
import { Fold } from "../../../components/Fold";
import { withBase } from "../../../lib/base";
import { copied } from "../../../lib/clipboard";
import { longDay, moment } from "../../../lib/dates";
import { usePlacements } from "./api";
import { lacksPlacement } from "./kinds";
import { NoAddressAlert } from "./NoAddressAlert";
import { PlacementForm } from "./PlacementForm";
import "./placements.css";

/** Lists the notices of a case, to copy each to the official platform and record where it appeared. */
export default function Placements({ detail }: CaseProps) {
  const { number } = detail.case;
  const { data } = usePlacements(number);
  const [search] = useSearchParams();
  const [editing, setEditing] = useState<PlacedNotice>();
  if (!data || data.notices.length === 0) {
    return null;
  }
  const lacking = data.notices.filter(lacksPlacement).length;
  const placed = data.notices.filter((n) => n.current).length;
  const summary = `已登记 ${placed} 份${lacking > 0 ? `，${lacking} 份尚未登记` : ""}`;
  return (
    <Fold title="对外发布" summary={summary} open={search.get("tab") === "notices"}>
      <p className="muted">
        公告已在<a href={withBase(`/gys/cg/${encodeURIComponent(number)}`)}>供应商网页</a>上公开。
        {data.notices.some((n) => n.required) &&
          "该网页不能代替财政部门指定的媒体，请将公告复制到政府采购网发布，再登记网址和日期。"}
      </p>
      {data.no_address && data.notices.some((n) => n.copy.includes("/gys/cg/")) && <NoAddressAlert />}
      <ul className="placements">
        {[...data.notices].reverse().map((n) => (
          <Row key={n.id} notice={n} onEdit={data.may ? () => setEditing(n) : undefined} />
        ))}
      </ul>
      {editing && (
        <PlacementForm
          number={number}
          notice={editing}
          medium={data.notices.flatMap((n) => n.current?.medium ?? []).at(-1) ?? "中国政府采购网"}
          onClose={() => setEditing(undefined)}
        />
      )}
    </Fold>
  );
}

function Row({ notice: n, onEdit }: { notice: PlacedNotice; onEdit: (() => void) | undefined }) {
  const { message } = App.useApp();
  const copy = async () => {
    if (await copied(n.copy)) {
      message.success("已复制");
    } else {
      message.error("浏览器不允许自动复制，请选中下方正文后手动复制");
    }
  };
  const placed = n.current;
  return (
    <li>
      <p>
        <strong>{n.label}</strong> {n.required && !placed && <span className="tag tag-yellow">尚未登记</span>}
      </p>
      {placed && (
        <p>
          {longDay(placed.day)}在{placed.medium}发布：
          {placed.link ? (
            <a href={placed.link} target="_blank" rel="noopener noreferrer">
              {placed.where}
            </a>
          ) : (
            placed.where
          )}
        </p>
      )}
      {n.late && <Alert type={n.short ? "warning" : "info"} showIcon title={n.late} />}
      {n.history.map((r) => (
        <p key={r.at + r.text} className="muted">
          {moment(r.at)} {r.by} 登记{n.history.length > 1 && `：${r.text}`}
        </p>
      ))}
      <div className="row">
        <Button onClick={copy}>复制全文</Button>
        {onEdit && <Button onClick={onEdit}>{placed ? "更正登记" : "登记发布情况"}</Button>}
      </div>
    </li>
  );
}

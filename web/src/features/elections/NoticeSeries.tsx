import { Link } from "react-router";
import { api } from "../../api/client";
import { keys } from "../../api/keys";
import type { SeriesNotice } from "../../api/types";
import type { CaseProps } from "../../app/feature";
import { Fold } from "../../components/Fold";
import { PlainTable } from "../../components/PlainTable";
import { useRead } from "../../components/useRead";
import { shortDay } from "../../lib/dates";

/** Lists the numbered notices of an election: those published, and the dates of those to come. */
export default function NoticeSeries({ detail }: CaseProps) {
  const { number } = detail.case;
  const query = useRead([...keys.notices(), "series", number], () =>
    api.GET("/api/v1/elections/{number}/notices", { params: { path: { number } } }),
  );
  const set = (query.data ?? []).filter((n) => !n.over);
  if (set.length === 0) {
    return null;
  }
  const published = set.filter((n) => n.notice && !n.mark).length;
  const overtaken = set.filter((n) => n.mark).length;
  const summary = `已公布 ${published} 份，未公布 ${set.length - published - overtaken} 份`;
  return (
    <Fold title="全套公告" summary={overtaken > 0 ? `${summary}，已失效 ${overtaken} 份` : summary}>
      <PlainTable titles={["编号", "公告", "公布时间"]}>
        {set.map((n) => (
          <tr key={n.what}>
            <td className="num">{n.no}</td>
            <th scope="row">
              {n.notice ? <Link to={`/notices/${encodeURIComponent(n.notice)}`}>{n.title}</Link> : n.title}
            </th>
            <td>{whenOf(n)}</td>
          </tr>
        ))}
      </PlainTable>
    </Fold>
  );
}

function whenOf(n: SeriesNotice): string {
  if (n.notice) {
    return n.mark ?? "已公布";
  }
  return [n.day && shortDay(n.day), n.if && `${n.if}公布`].filter(Boolean).join("，");
}

import { Link } from "react-router";
import type { Batch } from "../../api/types";
import { LinkButton } from "../../components/LinkButton";
import { EmptyState } from "../../components/Loaded";
import { LoadedPages } from "../../components/LoadedList";
import { PageHead, Trail } from "../../components/PageHead";
import { moment } from "../../lib/dates";
import { useOperates } from "../ops/api";
import { useBatches } from "./api";
import { batchStates, formatCounts } from "./batch";
import "../ops/ops.css";
import "./batch.css";

/** Lists the batches, finished and waiting. */
export function Component() {
  const pages = useBatches();
  const operates = useOperates();
  const start = (
    <LinkButton to="/ops/batches/new?from=cases" type="primary">
      新建批量处置
    </LinkButton>
  );
  return (
    <div className="page">
      <PageHead trail={<Trail links={{ "/ops": "运行监控" }} here="批量处置" />} title="批量处置">
        {operates && start}
      </PageHead>
      <div className="panel">
        <LoadedPages
          pages={pages}
          rows={6}
          empty={
            <EmptyState
              title="暂无批量处置"
              hint="多个办件因同一原因受阻时，可选定范围，预演后批量处置。"
              action={operates ? start : undefined}
            />
          }
        >
          {(rows) => (
            <ul>
              {rows.map((b) => (
                <BatchLine key={b.id} of={b} />
              ))}
            </ul>
          )}
        </LoadedPages>
      </div>
    </div>
  );
}

function BatchLine({ of: b }: { of: Batch }) {
  const [word, tone] = batchStates[b.state];
  return (
    <li className="batch-line">
      <p>
        <Link to={`/ops/batches/${encodeURIComponent(b.id)}`}>
          <strong>{b.label}</strong>：{b.chosen}
        </Link>{" "}
        <span className={`tag tag-${tone}`}>{word}</span>{" "}
        {b.second && !b.confirmer && b.state === "draft" && <span className="tag tag-yellow">待复核</span>}
      </p>
      <p className="task-meta">
        <span className="num">{formatCounts(b.counts)}</span>
        <span>
          {b.by_name} 于 {moment(b.at)} 创建
        </span>
        <span>理由：{b.reason}</span>
      </p>
    </li>
  );
}

import { Modal } from "antd";
import { Link } from "react-router";
import { EmptyState } from "../../components/Loaded";
import { LoadedPages } from "../../components/LoadedList";
import { PlainTable } from "../../components/PlainTable";
import { moment } from "../../lib/dates";
import { batchStates } from "./batch";
import { useBatches } from "./batchApi";

/** A dialog that lists the batches, finished and waiting. */
export function BatchList({ onClose }: { onClose: () => void }) {
  return (
    <Modal open title="批量处置记录" width={860} footer={null} onCancel={onClose}>
      <LoadedPages
        pages={useBatches()}
        empty={<EmptyState title="暂无批量处置" hint="在列表中勾选卡点后，可一并处置。" />}
      >
        {(batches) => (
          <PlainTable className="list-table" titles={["处置", "理由", "提出人", "时间", "状态"]}>
            {batches.map((b) => (
              <tr key={b.id}>
                <td>
                  <Link className="row-link" to={`/ops/batches/${encodeURIComponent(b.id)}`} onClick={onClose}>
                    {b.label} {b.counts.total} 项
                  </Link>
                </td>
                <td>{b.reason}</td>
                <td>{b.by_name}</td>
                <td>{moment(b.at)}</td>
                <td>{b.second && !b.confirmer && b.state === "draft" ? "待复核" : batchStates[b.state][0]}</td>
              </tr>
            ))}
          </PlainTable>
        )}
      </LoadedPages>
    </Modal>
  );
}

import { Drawer } from "antd";
import type { Case } from "../../api/types";
import { LinkButton } from "../../components/LinkButton";
import { Pair } from "../../components/Pair";
import { StateTag } from "../../components/Tags";
import { moment } from "../../lib/dates";
import { notedResult } from "../../lib/results";
import { withWaitWords } from "../../lib/waits";
import { HolderCell, TimeLeftCell } from "./cells";

/** The drawer with the details of one case that do not fit into its row of the list. */
export function CaseDrawer({ of: c, onClose }: { of?: Case; onClose: () => void }) {
  return (
    <Drawer
      open={Boolean(c)}
      onClose={onClose}
      title={c?.title}
      size={440}
      extra={
        c && (
          <LinkButton to={`/cases/${encodeURIComponent(c.number)}`} type="primary">
            打开办件
          </LinkButton>
        )
      }
    >
      {c && (
        <dl className="pairs">
          <Pair label="编号" className="num">
            {c.number}
          </Pair>
          <Pair label="事项">
            {c.kind_name}（第 {c.version} 版）
          </Pair>
          <Pair label="状态">
            <StateTag state={c.state} name={c.end_name ?? c.state_name} /> {notedResult(c)}
          </Pair>
          <Pair label="所在环节">{withWaitWords(c).next_title || c.segment || "无"}</Pair>
          <Pair label="当前办理人">
            <HolderCell of={c} />
          </Pair>
          <Pair label="剩余时间">
            <TimeLeftCell of={c} />
          </Pair>
          <Pair label="发起人">
            {c.unit_name} {c.initiator_name}
          </Pair>
          <Pair label="发起时间">{moment(c.started_at)}</Pair>
          <Pair label="最近变动">{moment(c.changed_at)}</Pair>
          <Pair label="记录条数" className="num">
            {c.seq}
          </Pair>
        </dl>
      )}
    </Drawer>
  );
}

import { Alert, Button, Popconfirm } from "antd";
import type { Board } from "../../api/types";
import { Pair } from "../../components/Pair";
import { withBase } from "../../lib/base";
import { usePollWrite, withholdAreas } from "./api";

/**
 * Owners' votes are weighted by floor area, so exact area totals can reveal who chose what. Before the poll is
 * announced, this warns of that risk and offers to withhold the totals.
 */
export function AreaAdvice({ board: { poll, secrecy } }: { board: Board }) {
  const write = usePollWrite(poll.number, () => withholdAreas(poll.number));
  if (!secrecy.may_withhold || !secrecy.reveals || poll.roll === 0) {
    return null;
  }
  return (
    <Alert
      type="warning"
      showIcon
      title="公布面积可能泄露各户的表决意见"
      description={
        <div className="stack">
          <p>{secrecy.risk}</p>
          <p>
            建议不公布各选项的面积合计，仅公布是否达到比例；组织单位、街道、监票人和审计人员仍可查看。本地规定或议事规则要求公布面积的，无需修改，公告和表决票将向业主提示该风险。公告发布后不可修改。
          </p>
          <div>
            <Popconfirm
              title="修改后无法恢复"
              okText="确定不公布"
              cancelText="取消"
              onConfirm={() => write.mutate(undefined)}
            >
              <Button loading={write.isPending}>不公布各选项的面积合计</Button>
            </Popconfirm>
          </div>
          {write.error && <p role="alert">{write.error.message}</p>}
        </div>
      }
    />
  );
}

/** Shows how the result is published, what voters are told about it, and the full export. */
export function Secrecy({ board: { poll, secrecy } }: { board: Board }) {
  const exportable = poll.state === "counted" || poll.state === "final";
  return (
    <section className="panel panel-pad stack" aria-labelledby="secrecy-title">
      <h2 id="secrecy-title">表决意见保密情况</h2>
      <dl className="pairs">
        {poll.options.counting === "owner" && (
          <>
            <Pair label="各选项的面积合计">{poll.withhold_areas ? "不公布，仅公布是否达到比例" : "公布"}</Pair>
            <Pair label="公布面积的风险">{secrecy.risk}</Pair>
          </>
        )}
        <Pair label="告知表决人的内容">{secrecy.told}</Pair>
      </dl>
      {poll.opens && (poll.state === "preparing" || poll.state === "open") && (
        <p className="muted">
          如已张贴的公告或已发出的通知信、表决票未载明上述内容，请在公告旁补充张贴，并在收票前告知表决人。
        </p>
      )}
      {poll.withhold_areas && exportable && !secrecy.restricted && (
        <p>
          <a href={withBase(`/api/v1/polls/${encodeURIComponent(poll.number)}/export`)}>下载完整的表决数据</a>
          ：含各选项的面积合计，用于重新计票，请勿公开。
        </p>
      )}
    </section>
  );
}

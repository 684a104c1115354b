import { App, Button, Modal } from "antd";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { Electorate } from "../../../api/types";
import { InputField } from "../../../components/InputField";
import { LinkButton } from "../../../components/LinkButton";
import { PlainTable } from "../../../components/PlainTable";
import { moment } from "../../../lib/dates";
import { correctElectorate, useRollWrite } from "./api";

type Struck = NonNullable<Electorate["struck"]>[number];

/** Lists who has been struck off the roll since its publication. Each can be restored until the poll. */
export function StruckVoters({ number, roll }: { number: string; roll: Electorate }) {
  const [restoring, setRestoring] = useState<Struck>();
  const { struck = [], may } = roll;
  if (struck.length === 0) {
    return null;
  }
  return (
    <section className="panel" aria-labelledby="struck-title">
      <div className="row panel-bar">
        <h2 id="struck-title">公布后除名人员（{struck.length} 人）</h2>
        <LinkButton to={`/elections/${encodeURIComponent(number)}/roll/print?only=struck`}>打印除名名单</LinkButton>
      </div>
      <div className="table-scroll">
        <PlainTable
          className="plain-table card-table"
          caption="除名人员"
          titles={["编号", "姓名", "小组和住址", "原因", "经办", may.restore && "更正"]}
        >
          {struck.map((v) => (
            <tr key={v.key}>
              <th scope="row" className="num">
                {v.no}
              </th>
              <td>{v.name}</td>
              <td>
                {v.group} {v.home}
              </td>
              <td>{v.why}</td>
              <td className="muted">
                {v.by} · {moment(v.at)}
              </td>
              {may.restore && (
                <td>
                  <Button size="small" aria-label={`恢复 ${v.name}`} onClick={() => setRestoring(v)}>
                    恢复
                  </Button>
                </td>
              )}
            </tr>
          ))}
        </PlainTable>
      </div>
      {restoring && <Restore number={number} voter={restoring} onDone={() => setRestoring(undefined)} />}
    </section>
  );
}

function Restore({ number, voter, onDone }: { number: string; voter: Struck; onDone: () => void }) {
  const { message, modal } = App.useApp();
  const [why, setWhy] = useState("申诉成立");
  const save = useRollWrite(number, async () => {
    const made = await correctElectorate(number, { restore: [voter.key], why: why.trim() });
    message.success(`已恢复${voter.name}，名单现有 ${made.voters} 人`);
    if (made.warnings?.length) {
      modal.warning({ title: "恢复后需办理的事项", content: made.warnings.join(""), okText: "确定" });
    }
    onDone();
  });
  return (
    <Modal
      open
      title={`恢复${voter.name}的选民登记`}
      okText="恢复"
      okButtonProps={{ disabled: !why.trim(), loading: save.isPending }}
      onCancel={onDone}
      onOk={() => save.mutate(undefined)}
    >
      <InputField label="原因（记入名单变更记录）" value={why} maxLength={200} onChange={setWhy} />
      {save.error && <p role="alert">{errorMessage(save.error)}</p>}
    </Modal>
  );
}

/** The struck voters as they are posted beside the roll. The reasons are free text and may be private, so they are left out. */
export function StruckSheet({ struck = [] }: { struck: Electorate["struck"] }) {
  if (struck.length === 0) {
    return null;
  }
  return (
    <section className="roll-print-group">
      <h2>名单公布后除名（{struck.length} 人）</h2>
      <p>被除名人员可向选举委员会查询除名原因；有异议的，请在投票日前申诉。</p>
      <ul>
        {struck.map((v) => (
          <li key={v.key}>
            {v.group} <strong>{v.name}</strong> <span className="num">{v.id && `尾号 ${v.id.slice(-4)}`}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}

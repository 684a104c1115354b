import { App, Button, Modal, Select } from "antd";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { Elector, Electorate } from "../../../api/types";
import { InputField } from "../../../components/InputField";
import { EmptyState } from "../../../components/Loaded";
import { LoadedList } from "../../../components/LoadedList";
import { LoadMore } from "../../../components/LoadMore";
import { PlainTable } from "../../../components/PlainTable";
import { SearchField } from "../../../components/SearchField";
import { grouped } from "../../../lib/votes";
import { correctElectorate, useRollWrite, useVoters } from "./api";
import { kindLabels } from "./labels";

interface Props {
  number: string;
  groups: Electorate["groups"];
  change: boolean;
}

/** Lists the voters by group. A voter can be removed with a reason. */
export function Voters({ number, groups, change }: Props) {
  const [group, setGroup] = useState<string>();
  const [text, setText] = useState<string>();
  const pages = useVoters(number, { ...(group ? { group } : {}), ...(text ? { text } : {}) });
  const [struck, setStruck] = useState<Elector>();
  return (
    <section className="panel" aria-labelledby="voters-title">
      <div className="row panel-bar">
        <h2 id="voters-title">名单</h2>
        <Select
          aria-label="居民小组"
          allowClear
          showSearch
          placeholder="全部小组"
          className="roll-group"
          value={group}
          onChange={(v?: string) => setGroup(v)}
          options={groups.map((g) => ({ value: g.name, label: `${g.name}（${grouped(g.voters)} 人）` }))}
        />
        <SearchField value={text ?? ""} onSearch={setText} label="查找选民" placeholder="姓名、住址或编号" />
      </div>
      <LoadedList
        query={pages}
        rows={6}
        empty={<EmptyState title="未找到选民" hint="请更换小组，或输入部分姓名查找。" />}
      >
        {(voters) => (
          <div className="table-scroll">
            <PlainTable
              className="plain-table card-table"
              caption="选民名单"
              titles={["编号", "姓名", "证件", "小组和住址", "类别", change && "更正"]}
            >
              {voters.map((v) => (
                <tr key={v.no}>
                  <th scope="row" className="num">
                    {v.no}
                  </th>
                  <td>{v.name}</td>
                  <td className="num">{v.id}</td>
                  <td>
                    {v.group} {v.home}
                  </td>
                  <td>{kindLabels[v.kind]}</td>
                  {change && (
                    <td>
                      <Button size="small" aria-label={`除名 ${v.name}`} onClick={() => setStruck(v)}>
                        除名
                      </Button>
                    </td>
                  )}
                </tr>
              ))}
            </PlainTable>
          </div>
        )}
      </LoadedList>
      <LoadMore pages={pages} />
      {struck && <Strike number={number} voter={struck} onDone={() => setStruck(undefined)} />}
    </section>
  );
}

function Strike({ number, voter, onDone }: { number: string; voter: Elector; onDone: () => void }) {
  const { message, modal } = App.useApp();
  const [why, setWhy] = useState("");
  const save = useRollWrite(number, () => correctElectorate(number, { strike: [voter.no], why: why.trim() }));
  return (
    <Modal
      open
      title={`将${voter.name}从选民名单上除名`}
      okText="除名"
      okButtonProps={{ danger: true, disabled: !why.trim(), loading: save.isPending }}
      onCancel={onDone}
      onOk={() =>
        save.mutate(undefined, {
          onSuccess: (v) => {
            message.success(`已更正为第 ${v.version} 版`);
            if (v.warnings?.length)
              modal.warning({ title: "除名后需办理的事项", content: v.warnings.join(""), okText: "确定" });
            onDone();
          },
        })
      }
    >
      <InputField
        label="原因（记入名单变更记录）"
        value={why}
        maxLength={200}
        onChange={setWhy}
        placeholder="例如：已在潮声社区登记"
      />
      <p className="muted">名单公布后除名的，姓名须随名单张贴；原因不张贴，供街道备案时查看。</p>
      {save.error && <p role="alert">{errorMessage(save.error)}</p>}
    </Modal>
  );
}

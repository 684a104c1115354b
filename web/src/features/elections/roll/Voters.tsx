import { App, Button, Input, Modal, Select } from "antd";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { Elector, Electorate } from "../../../api/types";
import { Field } from "../../../components/Field";
import { EmptyState, Loaded } from "../../../components/Loaded";
import { LoadMore } from "../../../components/LoadMore";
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
        <SearchField value={text ?? ""} onSearch={setText} label="找人" placeholder="姓名、住址或编号" />
      </div>
      <Loaded query={pages} rows={6}>
        {(voters) =>
          voters.length === 0 ? (
            <EmptyState title="没有找到" hint="换一个小组，或者只写姓名的一部分。" />
          ) : (
            <div className="table-scroll">
              <table className="plain-table card-table">
                <caption className="visually-hidden">选民名单</caption>
                <thead>
                  <tr>
                    <th scope="col">编号</th>
                    <th scope="col">姓名</th>
                    <th scope="col">证件</th>
                    <th scope="col">小组和住址</th>
                    <th scope="col">类别</th>
                    {change && <th scope="col">更正</th>}
                  </tr>
                </thead>
                <tbody>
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
                </tbody>
              </table>
            </div>
          )
        }
      </Loaded>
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
      title={`把${voter.name}从选民名单上除名`}
      okText="除名"
      cancelText="取消"
      okButtonProps={{ danger: true, disabled: !why.trim(), loading: save.isPending }}
      onCancel={onDone}
      onOk={() =>
        save.mutate(undefined, {
          onSuccess: (v) => {
            message.success(`已更正为第 ${v.version} 版`);
            if (v.warnings?.length)
              modal.warning({ title: "除名以后还要办理", content: v.warnings.join(""), okText: "知道了" });
            onDone();
          },
        })
      }
    >
      <Field label="为什么（写进名单的经过）">
        {(id) => (
          <Input
            id={id}
            value={why}
            maxLength={200}
            onChange={(e) => setWhy(e.target.value)}
            placeholder="例如：已在潮声社区登记"
          />
        )}
      </Field>
      <p className="muted">名单公布以后除名的，姓名须随名单张贴；原因不张贴，街道备案时会看到。</p>
      {save.error && <p role="alert">{errorMessage(save.error)}</p>}
    </Modal>
  );
}

// The page on which an official confirms new benefit rates (a standard), and settles the back payments that they cause.
import { useQuery, useQueryClient } from "@tanstack/react-query";
import { Alert, Button, Checkbox } from "antd";
import { useState } from "react";
import { Link, useParams } from "react-router";
import { api, data, once } from "../../api/client";
import { errorMessage } from "../../api/errors";
import { keys } from "../../api/keys";
import type { components } from "../../api/schema";
import { useWrite } from "../../api/useWrite";
import { Loaded } from "../../components/Loaded";
import { PageHead } from "../../components/PageHead";
import { PrintButton } from "../../components/PrintButton";
import { ReasonForm } from "../../components/ReasonForm";
import { formatYuan } from "../../lib/money";

type Schemas = components["schemas"];

interface Props {
  kind: string;
  onDone: (message: string) => void;
}

function CaseLine({ row }: { row: Schemas["StandardCase"] }) {
  if (!row.title) {
    return <span>{row.case}（尚未流转至您处）</span>;
  }
  return (
    <span>
      <Link to={`/cases/${row.case}`}>{row.title}</Link>（{row.case}）{row.text}
    </span>
  );
}

function describeTotal(rows: Schemas["ArrearAmount"][]) {
  const owed = rows.reduce((sum, row) => sum + Math.max(row.fen, 0), 0);
  const overpaid = rows.reduce((sum, row) => sum + Math.max(-row.fen, 0), 0);
  const period = rows.some((row) => row.periodic) ? "每笔按一期金额计算，" : "";
  const sums = [
    owed > 0 && `应补发 ${formatYuan(owed)} 元`,
    overpaid > 0 && `多发的 ${formatYuan(overpaid)} 元请按财务制度处理`,
  ];
  return `共 ${rows.length} 笔，${period}${sums.filter(Boolean).join("；")}。`;
}

export function Confirmation({ kind, order, onDone }: Props & { order: Schemas["StandardOrder"] }) {
  const [reason, setReason] = useState<string>();
  const ended = order.ended ?? 0;
  const deciding = useWrite(keys.definitionMigration(kind), async (agree: boolean) => {
    const params = { path: { kind }, header: once() };
    await data(api.POST("/api/v1/standards/{kind}/confirmation", { params, body: { id: order.id, agree, reason } }));
    onDone(agree ? `已确认，自 ${order.from} 起按新标准执行。` : "已退回，相关办件仍按原标准执行。");
  });
  return (
    <section className="panel panel-pad stack" aria-label="确认新标准">
      <h2>自 {order.from} 起执行</h2>
      {order.figures.map((figure) => (
        <strong key={figure}>{figure}</strong>
      ))}
      <p>
        {order.by} 提请。理由：{order.reason}
      </p>
      <p>
        在办 {order.cases.length - ended} 件{ended > 0 && `；另有 ${ended} 件已结束，仅结算差额`}。
      </p>
      <strong>{order.arrears?.length ? `差额${describeTotal(order.arrears)}` : "暂无需补发的款项。"}</strong>
      <p className="muted">请对照文件核对金额和日期。确认后，您即为新金额的批准人。</p>
      {reason === undefined ? (
        <>
          {deciding.error && <Alert type="warning" showIcon title={errorMessage(deciding.error)} />}
          <div className="row">
            <Button type="primary" loading={deciding.isPending} onClick={() => deciding.mutate(true)}>
              确认新标准
            </Button>
            <Button onClick={() => setReason("")}>不同意，退回…</Button>
          </div>
        </>
      ) : (
        <ReasonForm
          id="standard-refusal"
          className="stack"
          value={reason}
          onChange={setReason}
          missing={reason.trim() ? [] : ["请写明理由"]}
          mutation={deciding}
          submit="退回"
          danger
          onSend={() => deciding.mutateAsync(false)}
          onCancel={() => setReason(undefined)}
        />
      )}
      {order.cases.map((row) => (
        <CaseLine key={row.case} row={row} />
      ))}
    </section>
  );
}

export function Arrears({ kind, rows, onDone }: Props & { rows: Schemas["ArrearRow"][] }) {
  const [left, setLeft] = useState<string[]>([]);
  const [note, setNote] = useState("");
  const ids = rows.map((row) => row.id);
  const arrears = ids.filter((id) => !left.includes(id));
  const settling = useWrite(keys.definitionMigration(kind), async () => {
    const params = { path: { kind }, header: once() };
    await data(api.POST("/api/v1/standards/{kind}/settlement", { params, body: { arrears, note } }));
    setNote("");
    onDone(`已登记 ${arrears.length} 笔。`);
  });
  return (
    <section className="panel panel-pad stack" aria-label="补发清单">
      <h2>补发清单</h2>
      <p>
        {describeTotal(rows)}
        {new Set(rows.map((row) => row.case)).size < rows.length && "同一办件有多笔差额的，合并计算。"}
      </p>
      <Checkbox checked={arrears.length === ids.length} onChange={(e) => setLeft(e.target.checked ? [] : ids)}>
        全选
      </Checkbox>
      {rows.map((row) => (
        <Checkbox
          key={row.id}
          checked={!left.includes(row.id)}
          onChange={(e) => setLeft(e.target.checked ? left.filter((id) => id !== row.id) : [...left, row.id])}
        >
          <CaseLine row={row} />
        </Checkbox>
      ))}
      <ReasonForm
        id="standard-settlement"
        className="stack"
        label="办理情况"
        placeholder="付款日期和凭证号；无需付款的，请写明原因"
        value={note}
        onChange={setNote}
        missing={[...(arrears.length > 0 ? [] : ["请勾选已结清的款项"]), ...(note.trim() ? [] : ["请写明办理情况"])]}
        mutation={settling}
        submit={`登记结清（${arrears.length} 笔）`}
        onSend={() => settling.mutateAsync()}
      />
    </section>
  );
}

export function Component() {
  const { kind = "" } = useParams();
  const client = useQueryClient();
  const [done, setDone] = useState("");
  const query = useQuery({
    queryKey: [...keys.definitionMigration(kind), "standard"],
    queryFn: () => data(api.GET("/api/v1/standards/{kind}", { params: { path: { kind } } })),
  });
  const onDone = (message: string) => {
    setDone(message);
    void client.invalidateQueries(); // the desk, cases and registers have changed
  };
  return (
    <Loaded query={query} rows={4}>
      {({ name, order, arrears, waiting = [] }) => (
        <div className="stack">
          <PageHead title={`${name}新标准`}>{arrears.length > 0 && <PrintButton />}</PageHead>
          {done && <Alert type="success" showIcon title={done} />}
          {order && <Confirmation key={order.id} kind={kind} order={order} onDone={onDone} />}
          {waiting.length > 0 && (
            <section className="panel panel-pad stack" aria-label="待调整的办件">
              <p>尚有 {waiting.length} 件未调整，差额将在调整后列入补发清单。</p>
              {waiting.map((row) => (
                <CaseLine key={row.case} row={row} />
              ))}
            </section>
          )}
          {arrears.length > 0 && <Arrears kind={kind} rows={arrears} onDone={onDone} />}
          {!order && arrears.length === 0 && waiting.length === 0 && (
            <p>
              暂无待您确认的标准或需补发的款项。<Link to="/desk">返回工作台</Link>
            </p>
          )}
        </div>
      )}
    </Loaded>
  );
}

import { Alert, Button, Input, Modal } from "antd";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { KnownSupplier, SupplierReset } from "../../../api/types";
import { LoadedList } from "../../../components/LoadedList";
import { ReasonForm } from "../../../components/ReasonForm";
import { moment } from "../../../lib/dates";
import { useResetCode, useResetDecision, useResets } from "./api";

const states: Record<SupplierReset["state"], [string, string]> = {
  pending: ["yellow", "待复核"],
  confirmed: ["accent", "已同意，待供应商设置密码"],
  declined: ["red", "不同意"],
  used: ["grey", "已设置新密码"],
  expired: ["grey", "已失效"],
};

/** Lists the requests to reset a supplier's password. With `quiet`, an empty list shows nothing. */
export function Resets({ quiet }: { quiet: boolean }) {
  const query = useResets();
  if (quiet && !query.data?.length) {
    return null;
  }
  return (
    <section className="panel" aria-labelledby="resets">
      <h2 id="resets">密码重设申请</h2>
      <LoadedList query={query} rows={2} empty={<p className="offers-note">暂无申请。</p>}>
        {(all) => (
          <ul className="offers">
            {all.map((r) => (
              <Request key={r.id} of={r} />
            ))}
          </ul>
        )}
      </LoadedList>
    </section>
  );
}

function Request({ of: r }: { of: SupplierReset }) {
  const decision = useResetDecision(r.id);
  const [declining, setDeclining] = useState(false);
  const [why, setWhy] = useState("");
  const [tone, state] = states[r.state];
  return (
    <li className="stack">
      <div>
        <p className="row">
          <strong className="grow">
            {r.name} <span className="num">{r.code}</span>
          </strong>
          <span className={`tag tag-${tone}`}>{state}</span>
        </p>
        <p className="muted">
          {r.unit_name} {r.by} {moment(r.at)} 申请{r.second && `；${r.second} 复核`}
          {r.why && `：${r.why}`}
        </p>
        {r.why_not && <p className="muted">{r.why_not}</p>}
        {r.phone && (
          <p>
            注册时填写的联系人：{r.contact} <span className="num">{r.phone}</span>
          </p>
        )}
        {r.may_decide && <p>请先向该单位核实。同意后原密码立即失效，开启响应文件时将注明本次重设。</p>}
      </div>
      {r.may_decide && (
        <div className="row">
          <Button type="primary" loading={decision.isPending} onClick={() => decision.mutate({ confirmed: true })}>
            同意重设
          </Button>
          <Button onClick={() => setDeclining(true)}>不同意</Button>
        </div>
      )}
      {decision.error && !declining && <Alert type="warning" showIcon title={errorMessage(decision.error)} />}
      <Modal open={declining} title="不同意重设密码" footer={null} onCancel={() => setDeclining(false)}>
        <ReasonForm
          maxLength={200}
          id={`decline-${r.id}`}
          className="stack"
          value={why}
          onChange={setWhy}
          placeholder="该理由将告知申请人"
          missing={why.trim() ? [] : ["请写明理由"]}
          mutation={decision}
          submit="不同意"
          danger
          onSend={async () => {
            await decision.mutateAsync({ confirmed: false, why: why.trim() });
            setDeclining(false);
          }}
          onCancel={() => setDeclining(false)}
        >
          <p className="muted">重设码作废，原密码不变。</p>
        </ReasonForm>
      </Modal>
    </li>
  );
}

/** Requests a reset for a listed supplier or, without one, for a credit code that the user types. */
export function RequestReset({ of: s }: { of?: KnownSupplier }) {
  const request = useResetCode();
  const [open, setOpen] = useState(false);
  const [code, setCode] = useState("");
  const close = () => {
    setOpen(false);
    setCode("");
    request.reset();
  };
  return (
    <>
      <Button onClick={() => setOpen(true)}>{s ? "重设密码" : "为其他单位重设密码"}</Button>
      <Modal open={open} title={s ? `${s.name}：重设密码` : "重设密码"} footer={null} onCancel={close}>
        {request.data ? (
          <div className="stack">
            <p>
              请将重设码交给供应商代表，重设码仅显示一次。{s ? "街道负责人" : "区运行监控或督查岗位人员"}
              同意后，可在供应商网页的「忘记密码」中使用，{moment(request.data.until)} 前有效。
            </p>
            <p>
              <strong className="num">{request.data.code}</strong>
            </p>
          </div>
        ) : (
          <div className="stack">
            <p>请先核对加盖公章的授权委托书和供应商代表的身份证件。申请须经其他人员复核，供应商也可查看申请记录。</p>
            <p className="muted">如本街道此前为该单位提出的申请尚未复核，再次申请将使原重设码作废。</p>
            {!s && (
              <label htmlFor="reset-code">
                统一社会信用代码
                <Input id="reset-code" value={code} maxLength={40} onChange={(e) => setCode(e.target.value)} />
              </label>
            )}
            {request.error && <Alert type="warning" showIcon title={errorMessage(request.error)} />}
            <div>
              <Button
                type="primary"
                loading={request.isPending}
                onClick={() => request.mutate(s ? { id: s.id } : { code })}
              >
                已核对，提出申请
              </Button>
            </div>
          </div>
        )}
      </Modal>
    </>
  );
}

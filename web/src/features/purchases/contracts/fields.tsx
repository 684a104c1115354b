import { Alert, Form, Input, Radio, Select } from "antd";
import type { ReactNode } from "react";
import type { Contract, ContractStage } from "../../../api/types";
import { DayInput } from "../../../components/DayInput";
import { MoneyInput } from "../../../components/MoneyInput";
import { NumberInput } from "../../../components/NumberInput";
import { PublicMark } from "../../../components/PublicMark";
import { shortDay } from "../../../lib/dates";
import { formatYuan } from "../../../lib/money";
import type { Values } from "./EntryForm";
import { grounds, isOpen, priceOf, surplusOf, verdicts } from "./labels";

interface Named {
  name: keyof Values;
  label: string;
  /** It may stay empty. */
  free?: boolean;
}

interface NamedText extends Named {
  extra?: ReactNode;
}

const needed = (label: string) => [{ required: true, message: `请填写${label}` }];

/** The mark of a text that the notices of a contract's purchase quote. Those of a grant quote only its verdicts. */
export function publicMarkOf(c: Contract, { isVerdict = false } = {}): ReactNode {
  const isQuoted = Boolean(c.terms.case) && !c.small && (isVerdict || c.terms.channel !== "grant");
  return isQuoted ? <PublicMark /> : undefined;
}

export const Day = ({ name, label }: Named) => (
  <Form.Item name={name} label={label} rules={needed(label)}>
    <DayInput />
  </Form.Item>
);

export const Money = ({ name, label }: Named) => (
  <Form.Item name={name} label={label} rules={needed(label)}>
    <MoneyInput />
  </Form.Item>
);

export const People = ({ name, label, free }: Named) => (
  <Form.Item name={name} label={label} rules={free ? [] : needed(label)}>
    <NumberInput min={0} />
  </Form.Item>
);

export const Short = ({ name, label, free, extra }: NamedText) => (
  <Form.Item name={name} label={label} extra={extra} rules={free ? [] : needed(label)}>
    <Input maxLength={60} />
  </Form.Item>
);

export const Long = ({ name, label, free, extra }: NamedText) => (
  <Form.Item name={name} label={label} extra={extra} rules={free ? [] : needed(label)}>
    <Input.TextArea autoSize={{ minRows: 2, maxRows: 8 }} maxLength={500} />
  </Form.Item>
);

/** Whether somebody has begun to count those who were heard. The two counts then need each other. */
const isCounted = (value: (name: keyof Values) => number) => value("asked") > 0 || value("satisfied") > 0;

/** How many recipients of the service were heard, and how many of them are satisfied. */
export const HeardFields = ({ label, free }: Omit<Named, "name">) => (
  <Form.Item noStyle dependencies={["asked", "satisfied"]}>
    {({ getFieldValue }) => (
      <>
        <People name="asked" label={label} free={free && !isCounted(getFieldValue)} />
        <People name="satisfied" label="其中满意人数" free={free && !isCounted(getFieldValue)} />
      </>
    )}
  </Form.Item>
);

export const Place = ({ places }: { places: Contract["places"] }) => (
  <Form.Item name="community" label="社区" rules={needed("社区")}>
    <Select options={places.map((p) => ({ value: p.code, label: p.name }))} />
  </Form.Item>
);

/** The fields for refunding a deposit. After a breach, part of a performance bond can be withheld, with a recorded reason. */
export const RefundFields = ({ of: bond }: { of: Contract["bonds"][number] }) => (
  <>
    <Day name="day" label={`${bond.title}退还日期`} />
    {bond.kind === "performance" && (
      <>
        <Form.Item name="kept" label="因违约扣留（选填）">
          <MoneyInput />
        </Form.Item>
        <Form.Item noStyle dependencies={["kept"]}>
          {({ getFieldValue }) =>
            getFieldValue("kept") > 0 && <Long name="text" label="违约事实及合同约定的扣留条款" />
          }
        </Form.Item>
      </>
    )}
  </>
);

/** The fields for a second person's decision on an entry. */
export const ReviewFields = ({ text, against }: { text: string; against: string }) => (
  <>
    <p>{text}</p>
    <Form.Item
      name="approved"
      label={`对照${against}，是否同意`}
      rules={[{ required: true, message: "请选择是否同意" }]}
    >
      <Radio.Group
        options={[
          { value: true, label: "同意" },
          { value: false, label: "不同意" },
        ]}
      />
    </Form.Item>
    <Form.Item noStyle dependencies={["approved"]}>
      {({ getFieldValue }) => getFieldValue("approved") === false && <Long name="text" label="不同意理由" />}
    </Form.Item>
  </>
);

/** The fields for early termination: ground, date and settlement. */
export function TerminationFields({ of: c }: { of: Contract }) {
  const advances = c.stages.filter((s) => s.advance && !s.reversed);
  const accepted = c.accepted ?? 0;
  const paid = c.stages.reduce((sum, s) => sum + s.paid, 0);
  return (
    <>
      <p className="muted">合同解除后，未验收的服务不再履行、不再付款。已部分履行的，请先通过「逐项验收」减价接收。</p>
      <Form.Item name="ground" label="解除事由" rules={needed("解除事由")}>
        <Select options={[...grounds]} />
      </Form.Item>
      <Day name="day" label="解除日期" />
      <Long name="text" label="事实及所依据的文书" />
      {advances.length > 0 && accepted > 0 && c.earned_open && (
        <Form.Item
          name="earned"
          label="预付款中属于已验收服务的价款"
          initialValue={c.earned}
          extra={`按比例计算为 ${formatYuan(c.earned ?? 0)} 元，未填写时以此为准。合同另有约定的，按合同填写；无此项价款的填 0`}
        >
          <MoneyInput />
        </Form.Item>
      )}
      <Form.Item noStyle dependencies={["earned"]}>
        {({ getFieldValue }) => {
          const total = accepted + (getFieldValue("earned") ?? c.earned ?? 0);
          return (
            <p className="num">
              结算 {formatYuan(total)} 元，已支付 {formatYuan(paid)} 元
              {total > paid && `，尚须支付 ${formatYuan(total - paid)} 元`}
              {total < paid && `，须收回 ${formatYuan(paid - total)} 元`}。
            </p>
          );
        }}
      </Form.Item>
    </>
  );
}

/** The fields for an acceptance: a verdict per item, and the feedback of the service's recipients. */
export function AcceptanceFields({ of: stage, contract: c }: { of: ContractStage | undefined; contract: Contract }) {
  const items = stage?.items.filter(isOpen) ?? [];
  const belowLimit = c.terms.channel === "below_limit";
  const said = [
    ...(stage === c.stages.find((s) => s.items.some(isOpen)) ? (c.said ?? []) : []),
    ...(stage?.heard ?? []).map((h) => `${c.places.find((p) => p.code === h.community)?.name}：${h.opinion}`),
  ];
  return (
    <>
      {c.closes_tasks && !c.small && c.terms.channel !== "grant" && (
        <p className="muted">如办件已到本次验收环节，登记后即公布验收结果；如仍在征求社区意见，则在征求结束后公布。</p>
      )}
      <Day name="day" label="验收日期" />
      <Form.Item noStyle dependencies={["day"]}>
        {({ getFieldValue }) =>
          stage &&
          getFieldValue("day") < stage.due && (
            <Form.Item>
              <Alert
                type="info"
                showIcon
                title={`该节点于${shortDay(stage.due)}期满，仅已完成的服务可认定为验收合格。`}
              />
            </Form.Item>
          )
        }
      </Form.Item>
      <Form.Item name="group" label="验收小组成员" extra={<>姓名之间用顿号分隔，将列入验收书 {publicMarkOf(c)}</>}>
        <Input.TextArea autoSize maxLength={400} />
      </Form.Item>
      {items.map((item, i) => (
        <fieldset key={item.name} className="contract-item">
          <legend>{item.name}</legend>
          {item.standard && <p className="muted">标准：{item.standard}</p>}
          <Form.Item name={["items", i, "verdict"]} label="结论" rules={[{ required: true, message: "请选择结论" }]}>
            <Radio.Group options={[...verdicts]} />
          </Form.Item>
          <Form.Item noStyle dependencies={[["items", i, "verdict"]]}>
            {({ getFieldValue }) => {
              const verdict = getFieldValue(["items", i, "verdict"]);
              return (
                <>
                  {verdict === "reduced" && (
                    <Form.Item
                      name={["items", i, "fen"]}
                      label="减价后金额"
                      rules={needed("金额")}
                      extra={`原金额 ${formatYuan(priceOf(item))} 元${item.set_off ? "。请填写全额，预付款由系统扣回" : ""}`}
                    >
                      <MoneyInput />
                    </Form.Item>
                  )}
                  {verdict && verdict !== "passed" && (
                    <Form.Item
                      name={["items", i, "why"]}
                      label="原因"
                      rules={needed("原因")}
                      extra={publicMarkOf(c, { isVerdict: true })}
                    >
                      <Input maxLength={200} />
                    </Form.Item>
                  )}
                </>
              );
            }}
          </Form.Item>
        </fieldset>
      ))}
      <Form.Item noStyle shouldUpdate>
        {({ getFieldValue }) =>
          stage &&
          getFieldValue("day") < stage.due &&
          items.some((_, i) => getFieldValue(["items", i, "verdict"]) === "passed") && (
            <Long name="early" label="提前完成情况" extra="如未填写，合同页面将持续提示：支付前须核实完成情况" free />
          )
        }
      </Form.Item>
      {belowLimit && <p className="muted">如采购的是物品，或项目无服务对象，以下三项无需填写。</p>}
      <HeardFields label="参加验收的服务对象（人）" free={belowLimit} />
      {said.length > 0 && (
        <Form.Item label="社区意见" extra="按原文载入验收书，不可修改">
          <p className="pre">{said.join("\n")}</p>
        </Form.Item>
      )}
      <Form.Item noStyle dependencies={["asked", "satisfied"]}>
        {({ getFieldValue }) => {
          const isUnheard = belowLimit && !isCounted(getFieldValue);
          return <Long name="text" label="服务对象意见" extra={publicMarkOf(c)} free={isUnheard || said.length > 0} />;
        }}
      </Form.Item>
    </>
  );
}

/** The fields for a payment. The payee is the provider unless the user names another. */
export const PaymentFields = ({ of: c }: { of: Contract }) => (
  <>
    <Money name="fen" label="支付金额" />
    <Day name="day" label="支付日期" />
    <Short name="voucher" label="支付凭证号" />
    <Short name="invoice" label="发票号码" free />
    <Form.Item name="payee" label="收款单位" initialValue={c.terms.provider.name}>
      <Input maxLength={120} />
    </Form.Item>
    <Form.Item name="account" label="收款账号" extra="请对照合同核对。系统仅与上次登记的账号比对">
      <Input maxLength={60} />
    </Form.Item>
  </>
);

const countOpenItems = (c: Contract) => c.stages.flatMap((s) => s.items.filter(isOpen)).length;

/** The fields for a reduction by agreement: how much comes off each item that is not accepted yet. */
export const ReductionFields = ({ of: c }: { of: Contract }) => (
  <>
    <p className="muted">
      双方同意减少部分服务的，请填写各项核减金额，未变动的无需填写。剩余服务均不再履行的，请解除合同。
    </p>
    {c.stages.flatMap((s, i) =>
      s.items.map(
        (item, j) =>
          isOpen(item) && (
            <Form.Item
              key={`${s.name}/${item.name}`}
              name={["cuts", `${i + 1}.${j + 1}`]}
              label={`${s.name}：${item.name}，核减`}
              rules={countOpenItems(c) === 1 ? needed("核减金额") : []}
              extra={`当前金额 ${formatYuan(priceOf(item))} 元`}
            >
              <MoneyInput />
            </Form.Item>
          ),
      ),
    )}
    <Day name="day" label="协议签订日期" />
    <Long name="text" label="核减内容及所依据的协议" extra={publicMarkOf(c)} />
  </>
);

/** The fields for giving up an overpayment that does not come back, or for passing it on. */
export const WriteOffFields = ({ of: c }: { of: Contract }) => (
  <>
    <p className="muted">街道负责人复核同意后，该笔{surplusOf(c)}不再列为待退回款项，办件可继续办理。</p>
    <Money name="fen" label="无法收回的金额" />
    <Day name="day" label="决定日期" />
    <Short name="name" label="负责追偿的单位或人员（核销的无需填写）" free />
    <Long name="text" label="催收情况及所依据的会议或文件" />
  </>
);

import { Alert, Form, Input, Radio, Select } from "antd";
import type { Contract, ContractStage } from "../../../api/types";
import { DayInput } from "../../../components/DayInput";
import { MoneyInput } from "../../../components/MoneyInput";
import { NumberInput } from "../../../components/NumberInput";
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

const needed = (label: string) => [{ required: true, message: `请填写${label}` }];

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

export const Short = ({ name, label, free }: Named) => (
  <Form.Item name={name} label={label} rules={free ? [] : needed(label)}>
    <Input maxLength={60} />
  </Form.Item>
);

export const Long = ({ name, label, free, extra }: Named & { extra?: string }) => (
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
        <People name="satisfied" label="其中满意的（人）" free={free && !isCounted(getFieldValue)} />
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
        <Form.Item name="kept" label="因违约扣留（没有可不填）">
          <MoneyInput />
        </Form.Item>
        <Form.Item noStyle dependencies={["kept"]}>
          {({ getFieldValue }) =>
            getFieldValue("kept") > 0 && <Long name="text" label="违约的事实，合同怎样约定扣留" />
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
      {({ getFieldValue }) => getFieldValue("approved") === false && <Long name="text" label="为什么不同意" />}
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
      <p className="muted">解除以后，没有验收的服务不再履行、不再付款。已经做了一部分的，先「逐项验收」，减价接收。</p>
      <Form.Item name="ground" label="解除事由" rules={needed("解除事由")}>
        <Select options={[...grounds]} />
      </Form.Item>
      <Day name="day" label="解除日期" />
      <Long name="text" label="事实和依据的文书" />
      {advances.length > 0 && accepted > 0 && c.earned_open && (
        <Form.Item
          name="earned"
          label="预付款里属于已验收服务的价款"
          initialValue={c.earned}
          extra={`按比例算是 ${formatYuan(c.earned ?? 0)} 元，不填就按这个数。合同另有约定的，照合同填写，没有的填 0`}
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
              {total > paid && `，还须支付 ${formatYuan(total - paid)} 元`}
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
        <p className="muted">办件正在等这次验收的，登记以后随即公布验收结果；还在等社区意见的，之后再公布。</p>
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
                title={`这个节点到${shortDay(stage.due)}才期满：只有已经做完的才能验收合格。`}
              />
            </Form.Item>
          )
        }
      </Form.Item>
      <Form.Item
        name="group"
        label="验收小组成员"
        extra={`姓名之间用顿号隔开，${belowLimit ? "印在验收书上" : "随验收结果公布"}`}
      >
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
                      label="减价后值多少"
                      rules={needed("金额")}
                      extra={`原来是 ${formatYuan(priceOf(item))} 元${item.set_off ? "。填全额，预付款由系统扣回" : ""}`}
                    >
                      <MoneyInput />
                    </Form.Item>
                  )}
                  {verdict && verdict !== "passed" && (
                    <Form.Item name={["items", i, "why"]} label="原因" rules={needed("原因")}>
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
            <Long
              name="early"
              label="提前完成的情况"
              extra="不写的，合同上会一直提示：支付以前请核对是不是已经做完"
              free
            />
          )
        }
      </Form.Item>
      {belowLimit && <p className="muted">买的是物品，或者没有服务对象的，下面三项不用填。</p>}
      <HeardFields label="参加验收的服务对象（人）" free={belowLimit} />
      {said.length > 0 && (
        <Form.Item label="社区的意见" extra="照原话写进验收书，不能改动">
          <p className="pre">{said.join("\n")}</p>
        </Form.Item>
      )}
      <Form.Item noStyle dependencies={["asked", "satisfied"]}>
        {({ getFieldValue }) => {
          const isUnheard = belowLimit && !isCounted(getFieldValue);
          return <Long name="text" label="服务对象的意见" free={isUnheard || said.length > 0} />;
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
    <Form.Item name="account" label="收款账号" extra="请照合同核对。平台只能和上一次登记的账号比对">
      <Input maxLength={60} />
    </Form.Item>
  </>
);

const countOpenItems = (c: Contract) => c.stages.flatMap((s) => s.items.filter(isOpen)).length;

/** The fields for a reduction by agreement: how much comes off each item that is not accepted yet. */
export const ReductionFields = ({ of: c }: { of: Contract }) => (
  <>
    <p className="muted">双方同意少做一部分的，填写各项核减多少，不变的不填。剩下的都不做了，请解除合同。</p>
    {c.stages.flatMap((s, i) =>
      s.items.map(
        (item, j) =>
          isOpen(item) && (
            <Form.Item
              key={`${s.name}/${item.name}`}
              name={["cuts", `${i + 1}.${j + 1}`]}
              label={`${s.name}：${item.name}，核减`}
              rules={countOpenItems(c) === 1 ? needed("核减的金额") : []}
              extra={`现在是 ${formatYuan(priceOf(item))} 元`}
            >
              <MoneyInput />
            </Form.Item>
          ),
      ),
    )}
    <Day name="day" label="协议签订日期" />
    <Long name="text" label="少做什么，依据哪份协议" />
  </>
);

/** The fields for giving up an overpayment that does not come back, or for passing it on. */
export const WriteOffFields = ({ of: c }: { of: Contract }) => (
  <>
    <p className="muted">街道负责人复核同意以后，这笔{surplusOf(c)}不再等待退回，办件可以往下办。</p>
    <Money name="fen" label="收不回的金额" />
    <Day name="day" label="决定的日期" />
    <Short name="name" label="转由谁追偿（核销的不填）" free />
    <Long name="text" label="怎样催收过，依据什么会议或者文件" />
  </>
);

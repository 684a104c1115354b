import { Alert, Form, Input, Radio, Select } from "antd";
import type { Contract, ContractStage } from "../../../api/types";
import { DayInput } from "../../../components/DayInput";
import { MoneyInput } from "../../../components/MoneyInput";
import { NumberInput } from "../../../components/NumberInput";
import { shortDay } from "../../../lib/dates";
import { formatYuan } from "../../../lib/money";
import type { Values } from "./EntryForm";
import { grounds, isOpen, verdicts } from "./labels";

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
    <NumberInput min={0} precision={0} />
  </Form.Item>
);

export const Short = ({ name, label }: Named) => (
  <Form.Item name={name} label={label} rules={needed(label)}>
    <Input maxLength={60} />
  </Form.Item>
);

export const Long = ({ name, label, free }: Named) => (
  <Form.Item name={name} label={label} rules={free ? [] : needed(label)}>
    <Input.TextArea autoSize={{ minRows: 2, maxRows: 8 }} maxLength={500} />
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

/** The fields for a second person's decision on added budget or on a contract without a case. */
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
  const accepted = c.stages.filter((s) => !s.advance).reduce((sum, s) => sum + s.accepted, 0);
  const paid = c.stages.reduce((sum, s) => sum + s.paid, 0);
  return (
    <>
      <p className="muted">解除以后，没有验收的服务不再履行、不再付款。已经做了一部分的，先「逐项验收」，减价接收。</p>
      <Form.Item name="ground" label="解除事由" rules={needed("解除事由")}>
        <Select options={[...grounds]} />
      </Form.Item>
      <Day name="day" label="解除日期" />
      <Long name="text" label="事实和依据的文书" />
      {advances.length > 0 && accepted > 0 && (
        <Form.Item
          name="earned"
          label="预付款里属于已验收服务的价款（没有可不填）"
          initialValue={c.earned}
          extra={c.earned ? `已经做完的各期从预付款里扣回了 ${formatYuan(c.earned)} 元，不能少于这个数` : undefined}
        >
          <MoneyInput />
        </Form.Item>
      )}
      <Form.Item noStyle dependencies={["earned"]}>
        {({ getFieldValue }) => {
          const total = accepted + (getFieldValue("earned") ?? 0);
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
export function AcceptanceFields({ of: stage, belowLimit }: { of: ContractStage | undefined; belowLimit: boolean }) {
  const items = stage?.items.filter(isOpen) ?? [];
  return (
    <>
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
        rules={[{ required: true, whitespace: true, message: "请填写验收小组成员" }]}
      >
        <Input maxLength={400} />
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
                      label="减价后付多少"
                      rules={needed("金额")}
                      extra={
                        stage?.set_off
                          ? `不含以预付款抵的 ${formatYuan(stage.set_off)} 元。这一期没有做完就解除的，填已做部分的价款`
                          : undefined
                      }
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
            <Long name="early" label="提前完成的情况" />
          )
        }
      </Form.Item>
      {belowLimit && <p className="muted">买的是物品，或者没有服务对象的，下面三项不用填。</p>}
      <People name="asked" label="参加验收的服务对象（人）" free={belowLimit} />
      <People name="satisfied" label="其中满意的（人）" free={belowLimit} />
      <Long name="text" label="服务对象的意见" free={belowLimit} />
    </>
  );
}

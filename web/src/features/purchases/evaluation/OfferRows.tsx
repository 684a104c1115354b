import { Button, Checkbox, Input, Select } from "antd";
import { useEffect, useRef, useState } from "react";
import { MoneyInput } from "../../../components/MoneyInput";
import { NumberInput } from "../../../components/NumberInput";
import { RequiredMark } from "../../../components/RequiredMark";
import type { FieldSchema } from "../../../lib/form";
import { formatYuan } from "../../../lib/money";
import type { Standing } from "./api";
import { type Offer, offerIndex, type Report } from "./report";

interface Props {
  report: Report;
  bidders: Standing[];
  /** The schemas of the fields of one offer. */
  fields: Record<string, FieldSchema>;
  onChange: (offers: Offer[]) => void;
}

export const choicesOf = (field?: FieldSchema) =>
  field?.oneOf?.map((o) => ({ value: String(o.const), label: o.title }));

/**
 * Edits the offers of the qualified bidders: the price, whether it is a small business, and the committee's verdict.
 */
export function OfferRows({ report, bidders, fields, onChange }: Props) {
  const { offers = [], channel } = report;
  const negotiated = channel !== "tender" && channel !== "below_limit";
  const takesTotals =
    Boolean(report.agency?.name) && ["tender", "talks"].includes(channel ?? "") && !report.sheets?.length;
  const removed = useRef(new Map<string, Offer>());
  // Bidders without a valid credit code when the screen opened: their input stays while a code is typed.
  const [uncoded] = useState(() => bidders.filter((b) => b.code.length !== 18).map((b) => b.label));
  // A sealed final price may be opened while the report is typed. Each is taken once, so that it can still be corrected.
  const taken = useRef(new Map<string, number>());
  useEffect(() => {
    const next = [...offers];
    for (const b of bidders) {
      const at = offerIndex(offers, b, bidders);
      const offer = offers[at];
      if (offer && b.on_record && taken.current.get(b.label) !== b.on_record) {
        taken.current.set(b.label, b.on_record);
        next[at] =
          offer.price === b.on_record || (offer.price && !negotiated) ? offer : { ...offer, price: b.on_record };
      }
    }
    if (next.some((o, i) => o !== offers[i])) {
      onChange(next);
    }
  }, [offers, bidders, negotiated, onChange]);

  const row = (b: Standing) => {
    const offer = offers[offerIndex(offers, b, bidders)];
    if (!offer) {
      const fresh = { name: b.name, code: b.code || undefined, price: b.on_record || undefined };
      return (
        <>
          <span className="muted">{negotiated ? "已退出，无最后报价" : "未登记报价"}</span>
          <Button size="small" onClick={() => onChange([...offers, removed.current.get(b.label) ?? fresh])}>
            登记报价
          </Button>
        </>
      );
    }
    const set = (values: Partial<Offer>) => onChange(offers.map((o) => (o === offer ? { ...o, ...values } : o)));
    const text = (
      field: "proof" | "declared" | "code" | "correction_note" | "points" | "total",
      label = fields[field]?.title,
      hint = "",
    ) => (
      <label className="eval-line" htmlFor={`offer-${bidders.indexOf(b)}-${field}`}>
        <span className="muted">
          {label} <RequiredMark of={`offers.${offers.indexOf(offer)}.${field}`} />
        </span>
        <Input
          id={`offer-${bidders.indexOf(b)}-${field}`}
          placeholder={hint}
          maxLength={fields[field]?.maxLength}
          value={offer[field]}
          onChange={(e) => set({ [field]: e.target.value || undefined })}
        />
      </label>
    );
    const leave = () => {
      removed.current.set(b.label, offer);
      onChange(offers.filter((o) => o !== offer));
    };
    const consortium = Boolean(b.members?.length);
    const declares = offer.small || consortium || report.reserve === "whole";
    const corrected =
      !negotiated && (Boolean(offer.correction) || (b.first_price > 0 && offer.price !== b.first_price));
    return (
      <>
        <MoneyInput
          aria-label={`${b.label}的报价`}
          placeholder={negotiated ? "最后报价" : "报价"}
          value={offer.price}
          onChange={(price) => set({ price })}
        />
        {b.first_price > 0 && offer.price !== b.first_price && (
          <span className="muted">
            {negotiated ? "首次报价" : "递交的报价"} {formatYuan(b.first_price)} 元
          </span>
        )}
        {b.non_enterprise && <span className="muted">{b.non_enterprise}，不属于企业，不享受价格扣除</span>}
        {(!(consortium || b.non_enterprise) || offer.small) && (
          <Checkbox checked={offer.small} onChange={(e) => set({ small: e.target.checked })}>
            小微企业
          </Checkbox>
        )}
        <Checkbox checked={offer.void} onChange={(e) => set({ void: e.target.checked })}>
          响应无效
        </Checkbox>
        {negotiated && (
          <Button size="small" aria-label={`登记退出：${b.label}`} onClick={leave}>
            登记退出
          </Button>
        )}
        {b.low && !offer.void && <p className="eval-line eval-note">{b.low}</p>}
        {(offer.void || b.low || offer.proof) && text("proof", offer.void ? "无效理由" : "报价过低的说明和审查意见")}
        {(offer.declared || (declares && !offer.void)) && text("declared", undefined, fields.declared?.description)}
        {declares && !offer.void && !consortium && uncoded.includes(b.label) && text("code")}
        {corrected && (
          <>
            <Select
              className="eval-line"
              allowClear
              aria-label={`${b.label}修正报价的依据`}
              placeholder={fields.correction?.title}
              options={choicesOf(fields.correction)}
              value={offer.correction}
              onChange={(correction?: string) => set({ correction })}
            />
            {text("correction_note")}
          </>
        )}
        {(offer.total || (takesTotals && !offer.void)) &&
          text("total", undefined, "按代理机构的报告填写的，无需录入评分")}
        {offer.points && text("points")}
        {b.tied && (
          <span className="row eval-line">
            并列时的排序
            <NumberInput
              aria-label={`${b.label}并列时的排序`}
              min={1}
              max={100}
              value={offer.tie}
              onChange={(tie) => set({ tie: tie ?? undefined })}
            />
          </span>
        )}
      </>
    );
  };
  return (
    <ul>
      {bidders
        .filter((b) => b.status !== "unqualified")
        .map((b) => (
          <li key={b.label} className="row eval-item">
            <strong className="eval-bidder">{b.label}</strong>
            {row(b)}
          </li>
        ))}
    </ul>
  );
}

import { Button, Checkbox, Input, Select } from "antd";
import { type ClipboardEvent, useState } from "react";
import type { FormWidgetProps } from "../../../app/feature";
import { MoneyInput } from "../../../components/MoneyInput";
import { NumberInput } from "../../../components/NumberInput";
import { choicesOf } from "./OfferRows";
import type { Report } from "./report";
import {
  type Bidder,
  type Column,
  columnsOf,
  fieldsOfRows,
  type ReportedRow,
  rowsOfReport,
  withJudges,
  withPasted,
} from "./reported";
import "./evaluation.css";

const usualRows = 3;

const verdicts = [
  { value: "valid", label: "有效" },
  { value: "void", label: "响应无效" },
  { value: "unqualified", label: "未通过资格审查" },
];

/** The widget `reported`: the suppliers, prices, totals and judges of an agency's report. */
export default function ReportedWidget({ id, form, fields, onFields, findings, errors = [] }: FormWidgetProps) {
  const report = form as Report & { bidders?: Bidder[] };
  const { bidders = [], offers = [], judges = [] } = report;
  const [least, setLeast] = useState(report.channel === "sole_source" ? 1 : usualRows);
  const typed = rowsOfReport(bidders, offers);
  const rows = Array.from({ length: Math.max(least, typed.length) }, (_, i): ReportedRow => typed[i] ?? { name: "" });
  const columns = columnsOf(report.channel);
  const change = (next: ReportedRow[]) => onFields(fieldsOfRows(next));
  const remove = (at: number) => {
    setLeast(Math.max(rows.length - 1, 1));
    change(rows.filter((_, i) => i !== at));
  };
  const paste = (at: number, column: Column) => (e: ClipboardEvent) => {
    const text = e.clipboardData.getData("text/plain");
    if (/[\t\n]/.test(text.trim())) {
      e.preventDefault();
      change(withPasted(rows, columns.slice(columns.indexOf(column)), at, text));
    }
  };

  const isTied = Boolean(report.tie_by || report.tie_note) || findings.some((f) => f.code === "purchase.tie");
  const isLow = findings.some((f) => f.code === "rules.low_offer_not_heard");
  const isBegun = offers.some((o) => o.price) && judges.length > 0;
  const messagesOf = (...names: string[]) => (
    <ul className="field-errors" aria-live="polite">
      {(isBegun ? findings.filter((f) => f.level === "block") : errors)
        .filter((f) => names.includes(f.field?.split(".")[0] ?? ""))
        .map((f) => (
          <li key={f.message}>{f.message}</li>
        ))}
    </ul>
  );

  const line = (row: ReportedRow, at: number) => {
    const set = (values: Partial<ReportedRow>) => change(rows.map((r) => (r === row ? { ...r, ...values } : r)));
    const label = (title: string) => `第 ${at + 1} 家供应商的${title}`;
    const text = (field: "total" | "code" | "proof" | "declared", title: string, className: string) => (
      <Input
        className={className}
        aria-label={label(title)}
        placeholder={title}
        value={row[field]}
        onChange={(e) => set({ [field]: e.target.value || undefined })}
        onPaste={field === "total" || field === "code" ? paste(at, field) : undefined}
      />
    );
    const isValid = !row.unqualified && !row.void;
    const failure = row.unqualified ? "unqualified" : "void";
    return (
      <li key={at} className="row eval-item">
        <Input
          className="eval-text"
          aria-label={label("名称")}
          placeholder="供应商名称"
          value={row.name}
          onChange={(e) => set({ name: e.target.value })}
          onPaste={paste(at, "name")}
        />
        {!row.unqualified && (
          <MoneyInput
            aria-label={label("报价")}
            placeholder="报价"
            value={row.price}
            onChange={(price) => set({ price })}
            onPaste={paste(at, "price")}
          />
        )}
        {isValid && columns.includes("total") && text("total", "总分", "eval-total")}
        {text("code", "信用代码（选填）", "eval-text")}
        <Select
          aria-label={label("评审结论")}
          popupMatchSelectWidth={false}
          options={verdicts}
          value={isValid ? "valid" : failure}
          onChange={(verdict: string) =>
            set({ void: verdict === "void" || undefined, unqualified: verdict === "unqualified" || undefined })
          }
        />
        {isValid && (
          <Checkbox checked={row.small} onChange={(e) => set({ small: e.target.checked || undefined })}>
            小微企业
          </Checkbox>
        )}
        <Button size="small" aria-label={`移除第 ${at + 1} 家供应商`} onClick={() => remove(at)}>
          移除
        </Button>
        {!isValid && text("proof", "理由", "eval-line")}
        {isValid &&
          (isLow || row.proof) &&
          text("proof", "报价过低的说明和审查意见（未被认定过低的不填）", "eval-line")}
        {isValid &&
          (row.small || row.declared || report.reserve === "whole") &&
          text("declared", "中小企业声明函：从业人员、营业收入、资产总额和企业类型", "eval-line")}
        {isValid && isTied && (
          <span className="row eval-line">
            并列时的排序
            <NumberInput
              aria-label={label("并列时的排序")}
              min={1}
              max={100}
              value={row.tie}
              onChange={(tie) => set({ tie: tie ?? undefined })}
            />
          </span>
        )}
      </li>
    );
  };

  const committee = (expert: boolean, title: string) => (
    <Select
      mode="tags"
      open={false}
      aria-label={title}
      placeholder={`${title}的姓名，用顿号分隔`}
      tokenSeparators={["、", "，", ",", "\t", "\n"]}
      value={judges.filter((j) => Boolean(j.expert) === expert).map((j) => j.name)}
      onChange={(names: string[]) => onFields({ judges: withJudges(judges, expert, names) })}
    />
  );

  return (
    <div className="eval form-wide">
      <fieldset id={id} className="eval-part">
        <legend className="field-label">供应商和评审结果</legend>
        <p className="muted">
          按评审报告填写，磋商、谈判填写最后报价，名次由系统排定。可从 Excel 粘贴整张表，各列依次为名称、报价、
          {columns.includes("total") && "总分、"}信用代码。
        </p>
        <ul id="f_offers">{rows.map(line)}</ul>
        <div>
          <Button onClick={() => setLeast(rows.length + 1)}>添加供应商</Button>
        </div>
        {messagesOf("bidders", "offers")}
      </fieldset>
      <fieldset id="f_judges" className="eval-part">
        <legend className="field-label">评审人员</legend>
        {committee(true, "评审专家")}
        {committee(false, "采购人代表")}
        {messagesOf("judges")}
      </fieldset>
      {isTied && (
        <fieldset id="f_tie_by" className="eval-part">
          <legend className="field-label">并列时的排序方式</legend>
          <Select
            allowClear
            aria-label="并列时的排序方式"
            options={choicesOf(fields.tie_by)}
            value={report.tie_by}
            onChange={(tie_by?: string) => onFields({ tie_by })}
          />
          <Input
            id="f_tie_note"
            aria-label="排序过程和理由"
            placeholder="排序过程和理由"
            maxLength={500}
            value={report.tie_note}
            onChange={(e) => onFields({ tie_note: e.target.value })}
          />
          {messagesOf("tie_by", "tie_note")}
        </fieldset>
      )}
    </div>
  );
}

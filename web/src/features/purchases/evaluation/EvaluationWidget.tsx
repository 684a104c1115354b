import { useQueryClient } from "@tanstack/react-query";
import { Alert, Button, Input, Select } from "antd";
import { type ReactNode, useEffect, useRef } from "react";
import { errorMessage } from "../../../api/errors";
import { keys } from "../../../api/keys";
import type { FormWidgetProps } from "../../../app/feature";
import { RequiredMark } from "../../../components/RequiredMark";
import { useCase } from "../../../components/useCase";
import { FinalPrices } from "../suppliers/FinalPrices";
import { useTypedEvaluation } from "./api";
import { History } from "./History";
import { Judges } from "./Judges";
import { MarksGrid } from "./MarksGrid";
import { choicesOf, OfferRows } from "./OfferRows";
import { following, type Report } from "./report";
import { Signs } from "./Signs";
import { StandingsTable } from "./StandingsTable";
import { rowsOf, sheetsOf, withObjectiveMarks } from "./sheets";
import "./evaluation.css";

/**
 * The form widget for evaluating bids. It edits the committee, the signs of collusion, the offers and the scores, and
 * shows the ranking that the server computes from them.
 */
export default function EvaluationWidget(props: FormWidgetProps) {
  const { form, fields, onFields, findings, errors = [], number = "" } = props;
  const report = form as Report;
  const call = !fields.offers;
  const query = useTypedEvaluation(number, form);
  const last = useRef(query.data); // a failed request must not take the inputs away
  last.current = query.data ?? last.current;
  const { standings, members = [], signs = [] } = last.current ?? {};
  const { criteria = [], bidders = [] } = standings ?? {};
  const valid = bidders.filter((b) => b.status === "valid").map((b) => b.label);
  const { judges = [], sheets = [] } = report;
  const typedRows = rowsOf(
    judges.map((j) => j.name),
    valid,
    criteria,
    sheets,
    members,
  );
  const rows = withObjectiveMarks(typedRows, criteria);

  useEffect(() => {
    const copied = JSON.stringify(rows) === JSON.stringify(typedRows) ? undefined : { sheets: sheetsOf(rows, sheets) };
    const changes = following(members, report) ?? copied;
    if (changes) {
      onFields(changes);
    }
  });
  const client = useQueryClient();
  const steps = members.reduce((n, m) => n + m.history.length, 0);
  useEffect(() => {
    if (steps > 0) {
      void client.invalidateQueries({ queryKey: keys.editedForm() }); // the form is the same, and what the check says of it is not
    }
  }, [client, steps]);

  const failure = query.error && (
    <Alert
      type="warning"
      showIcon
      title={errorMessage(query.error)}
      action={
        <Button size="small" onClick={() => query.refetch()}>
          重试
        </Button>
      }
    />
  );
  if (!standings) {
    return failure || <p className="muted">正在加载…</p>;
  }
  const due = judges.length > 0 ? findings.filter((f) => f.level === "block") : errors; // nothing is wrong before it is begun
  const part = (field: string, title: string, help: string, children: ReactNode, also = field) => (
    <fieldset id={`f_${field}`} className="eval-part">
      <legend className="field-label">
        {title} <RequiredMark of={field} />
      </legend>
      {help && <p className="muted">{help}</p>}
      {children}
      <ul className="field-errors" aria-live="polite">
        {due
          .filter((f) => [field, also].includes(f.field?.split(".")[0] ?? ""))
          .filter((f) => !bidders.some((b) => b.low === f.message)) // said at its place
          .map((f) => (
            <li key={f.message}>{f.message}</li>
          ))}
      </ul>
    </fieldset>
  );
  return (
    <div className="eval">
      {!call && <FinalPricesOf number={number} />}
      {part(
        "judges",
        "评审人员",
        "评审人员可使用手机自行评分；使用纸质评分表的，请在下方录入。",
        <>
          <Judges
            number={number}
            report={report}
            members={members}
            bidders={bidders.map((b) => b.name).filter((n, i, all) => all.indexOf(n) === i)}
            call={call}
            onChange={onFields}
          />
          <History members={members} />
        </>,
        "replaced",
      )}
      {signs.length > 0 &&
        part(
          "signs",
          "疑似串通情形",
          "以下为系统比对结果，不作为结论，请评审人员逐项认定。",
          <Signs
            found={signs}
            decided={report.signs ?? []}
            strike={call ? "在上方取消「通过初审」" : "在下方勾选「响应无效」"}
            onChange={(decided) => onFields({ signs: decided })}
          />,
        )}
      {!call &&
        part(
          "offers",
          "报价",
          "",
          <OfferRows
            report={report}
            bidders={bidders}
            fields={fields.offers?.items?.properties ?? {}}
            onChange={(offers) => onFields({ offers })}
          />,
        )}
      {criteria.length > 0 &&
        part(
          "sheets",
          "评分",
          rows.length > 0
            ? "按回车键跳至下一格，支持从 Excel 批量粘贴。客观分仅需填写一次。"
            : "请先添加评审人员，再录入评分。",
          rows.length > 0 && (
            <MarksGrid
              criteria={criteria}
              rows={rows}
              onChange={(next) => onFields({ sheets: sheetsOf(next, sheets) })}
            />
          ),
        )}
      {failure}
      <div aria-busy={!query.current} className="eval-part">
        <p className="field-label">得分和名次</p>
        <StandingsTable of={standings} call={call} />
      </div>
      {!call &&
        (bidders.some((b) => b.tied) || report.tie_by || report.tie_note) &&
        part(
          "tie_by",
          "并列时的排序方式",
          "",
          <>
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
          </>,
          "tie_note",
        )}
    </div>
  );
}

/** The final prices come before the report, so the button that calls for them stands above it. */
function FinalPricesOf({ number }: { number: string }) {
  const detail = useCase(number).data;
  return detail && <FinalPrices detail={detail} />;
}

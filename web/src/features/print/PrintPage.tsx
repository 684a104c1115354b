import { PrinterOutlined } from "@ant-design/icons";
import { Button } from "antd";
import { Link, useParams } from "react-router";
import type { CaseDetail, Deadline } from "../../api/types";
import { useNow } from "../../app/now";
import { AnswerDots } from "../../components/AnswerDots";
import { Corrections } from "../../components/Corrections";
import { Loaded } from "../../components/Loaded";
import { useCase } from "../../components/useCase";
import { useUnitName } from "../../components/useUnitName";
import { useUnits } from "../../components/useUnits";
import { answersByStage } from "../../lib/answers";
import { dayOf, longDay, longMoment } from "../../lib/dates";
import { linesOf, sectionsOf } from "../../lib/form";
import { clockState, units } from "../../lib/names";
import { byStreet } from "../../lib/communities";
import { samePerson } from "../../lib/names";
import { opinionGroups } from "../case/OpinionTab";
import { TimeBars } from "../case/TimeBars";
import { pageMargins } from "./pageMargins";
import { ReceiptSheet } from "./ReceiptSheet";
import { isSummed, standingText } from "./wording";
import "../../components/print.css";

/** The approval form, or the receipt of a refusal, on paper (A4): what was applied for, what everyone said, the deadlines, the signatures. */
export function Component() {
  const { number = "" } = useParams();
  const query = useCase(number);
  return (
    <div className="print-page">
      <div className="print-bar">
        <Link to={`/cases/${encodeURIComponent(number)}`}>回到办件</Link>
        <Button type="primary" icon={<PrinterOutlined aria-hidden />} onClick={() => window.print()}>
          打印
        </Button>
      </div>
      <Loaded query={query} rows={12}>
        {(detail) => (detail.procedure.refuses ? <ReceiptSheet detail={detail} /> : <Sheet detail={detail} />)}
      </Loaded>
    </div>
  );
}

/** How many deadlines stay on the page of the seals, so that the seals are never alone on one. */
const lastRows = 2;

function Sheet({ detail }: { detail: CaseDetail }) {
  const { case: c, filing } = detail;
  const unitName = useUnitName(c.closed_at);
  const now = useNow();
  const fields = sectionsOf(filing.schema, filing.ui).flatMap((s) => s.fields);
  const allUnits = useUnits().data ?? [];
  const lines = linesOf(fields, filing.schema, filing.ui, filing.form, unitName)
    .filter((l) => l.text)
    .map((l) =>
      filing.ui.widgets?.[l.field] === "units:community"
        ? { ...l, text: byStreet(filing.form[l.field], allUnits, unitName) ?? l.text }
        : l,
    );
  const groups = opinionGroups(detail.tasks);
  const resident = c.initiator_role === "resident";
  const title = `${c.kind_name}${resident ? "办理单" : "审批表"}`;
  const seals = resident ? ["承办单位"] : ["申请单位", "受理单位", "审定单位"];
  const earlier = detail.deadlines.slice(0, -lastRows);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: on a phone the sheet is moved sideways, also by keys
    <main className="sheet" tabIndex={0}>
      <style>{pageMargins(`${title}　${c.number}`, c.title)}</style>
      <h1>{title}</h1>
      <p className="sheet-number">
        编号 <span className="num">{c.number}</span>
      </p>
      <table>
        <tbody>
          <tr>
            <th scope="row">{resident ? "所在社区" : "申请单位"}</th>
            <td>{c.unit_name}</td>
            <th scope="row">{resident ? "反映人" : "经办人"}</th>
            <td>{c.initiator_name}</td>
          </tr>
          <tr>
            <th scope="row">{resident ? "反映日期" : "申请日期"}</th>
            <td className="day">{longDay(dayOf(c.started_at))}</td>
            <th scope="row">{c.closed_at ? "办理结果" : "办理情况"}</th>
            <td>{c.result || standingText(detail)}</td>
          </tr>
          {lines.map((l) => (
            <tr key={l.field}>
              <th scope="row">{l.title}</th>
              <td colSpan={3} className="pre">
                {l.text}
              </td>
            </tr>
          ))}
          <tr>
            <th scope="row">附件</th>
            <td colSpan={3}>{filing.attachments.map((a) => a.name).join("、") || "无"}</td>
          </tr>
        </tbody>
      </table>

      <Corrections filing={filing} closedAt={c.closed_at} />

      <h2>各方意见</h2>
      {answersByStage(detail.tasks)
        .filter(isSummed)
        .map((h) => (
          <AnswerDots key={h.stage} of={h} paper />
        ))}
      <table>
        <thead>
          <tr>
            <th scope="col" className="w-stage">
              环节
            </th>
            <th scope="col" className="w-unit">
              单位
            </th>
            <th scope="col">意见</th>
            <th scope="col" className="w-name">
              办理人、日期
            </th>
          </tr>
        </thead>
        <tbody>
          {groups.flatMap((g) =>
            g.tasks.map((t, i) => (
              <tr key={t.id}>
                {i === 0 && (
                  <th scope="row" rowSpan={g.tasks.length}>
                    {g.title}
                    {g.round > 1 ? `（第 ${g.round} 轮）` : ""}
                  </th>
                )}
                <td>{t.holder.unit_name}</td>
                <td className="pre">
                  {t.label || t.why_closed}
                  {t.opinion ? `\n${t.opinion}` : ""}
                  {t.also_for ? `\n（${samePerson(t)}）` : ""}
                </td>
                <td className="day">
                  {t.actor_name || "系统"}
                  <br />
                  {longMoment(t.closed_at)}
                </td>
              </tr>
            )),
          )}
          {groups.length === 0 && (
            <tr>
              <td colSpan={4}>尚无意见</td>
            </tr>
          )}
        </tbody>
      </table>

      <h2>期限</h2>
      <TimeBars of={detail.deadlines} day={longDay} />
      <table>
        <thead>
          <tr>
            <th scope="col">期限</th>
            <th scope="col" className="w-day">
              起算
            </th>
            <th scope="col" className="w-day">
              到期
            </th>
            <th scope="col" className="w-short">
              状态
            </th>
            <th scope="col">依据</th>
          </tr>
        </thead>
        <tbody>
          {earlier.map((d) => (
            <DeadlineRow key={d.clock} of={d} />
          ))}
        </tbody>
        <tbody className="sheet-end">
          {detail.deadlines.slice(-lastRows).map((d) => (
            <DeadlineRow key={d.clock} of={d} />
          ))}
          {detail.deadlines.length === 0 && (
            <tr>
              <td colSpan={5}>尚无期限</td>
            </tr>
          )}
          <tr>
            <td colSpan={5} className="sheet-seals">
              <div className="signatures">
                {seals.map((who) => (
                  <div key={who}>
                    <p>{who}（盖章）</p>
                    <p className="signature-line">签字</p>
                    <p>年　　月　　日</p>
                  </div>
                ))}
              </div>
              <footer>
                打印于 {longMoment(now)} · 记录 {detail.head.seq} 条
                {detail.head.hash && (
                  <>
                    ，末条摘要 <span className="hash num">{detail.head.hash}</span>
                  </>
                )}
              </footer>
            </td>
          </tr>
        </tbody>
      </table>
    </main>
  );
}

function DeadlineRow({ of: d }: { of: Deadline }) {
  const { period } = d.deadline.rule;
  return (
    <tr>
      <th scope="row">{d.title}</th>
      <td className="day">
        {longMoment(d.deadline.anchor)}
        <br />
        {period.n > 0 ? `${period.n} ${units[period.unit] ?? period.unit}` : "至指定日期"}
      </td>
      <td className="day">
        {longDay(d.deadline.day) || "待恢复后计算"}
        {d.deadline.provisional ? "（暂定）" : ""}
      </td>
      <td>{clockState(d)}</td>
      <td>{d.basis.text}</td>
    </tr>
  );
}

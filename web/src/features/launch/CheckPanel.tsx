import {
  CheckCircleOutlined,
  CloseCircleOutlined,
  ExclamationCircleOutlined,
  InfoCircleOutlined,
} from "@ant-design/icons";
import { Button } from "antd";
import { type ReactNode, useState } from "react";
import type { Check, Finding } from "../../api/types";
import { ListHits } from "../../components/ListHits";
import { Loaded } from "../../components/Loaded";
import { shortDay } from "../../lib/dates";
import { isKnownCell } from "../../lib/findings";
import { formatYuan } from "../../lib/money";

const icons = {
  block: <CloseCircleOutlined aria-label="须处理" className="finding-block" />,
  warn: <ExclamationCircleOutlined aria-label="请注意" className="finding-warn" />,
  ok: <CheckCircleOutlined aria-label="符合" className="finding-ok" />,
};
const order = { block: 0, warn: 1, ok: 2 };

interface Props {
  check: { data: Check | undefined; error: unknown; isPending: boolean; isFetching: boolean; refetch: () => unknown };
  elsewhere: string[];
  /** Content to show above the findings, and below the planned steps. */
  above: ReactNode;
  below: ReactNode;
}

/**
 * The panel beside an application form, with the server's live check of it: problems, matching entries of the
 * district's work lists, the cost, and who will act when.
 */
export function CheckPanel({ check, elsewhere, above, below }: Props) {
  return (
    <aside className="check" aria-label="填写检查" aria-busy={check.isFetching}>
      {above}
      <Loaded query={check} rows={6}>
        {(result) => (
          <>
            <section className="panel panel-pad stack">
              <h2>填写检查</h2>
              {result.findings.length === 0 && (
                <p className="muted">{result.hits.length > 0 ? "清单中有相近的事项，请核对。" : "未发现问题。"}</p>
              )}
              <FindingList findings={result.findings} />
            </section>
            {result.hits.length > 0 && <Hits hits={result.hits} />}
            {result.money && (
              <section className="panel panel-pad stack">
                <h2>经费</h2>
                <dl className="pairs">
                  <dt>每个社区</dt>
                  <dd className="num">{formatYuan(result.money.per_community_fen)} 元</dd>
                  <dt>合计</dt>
                  <dd className="num">
                    <strong>{formatYuan(result.money.total_fen)} 元</strong>
                  </dd>
                </dl>
              </section>
            )}
            {result.plan.length > 0 && <Plan plan={result.plan} />}
            {below}
            {elsewhere.length > 0 && <Elsewhere examples={elsewhere} />}
          </>
        )}
      </Loaded>
    </aside>
  );
}

/**
 * The findings of a check, the gravest first. Those that withMissingFields has added are folded into one line.
 * A warning is never folded: the form can be sent as it is, and the warning says what that causes.
 */
export function FindingList({ findings }: { findings: Finding[] }) {
  const sorted = findings.filter((f) => !isKnownCell(f)).sort((a, b) => rank(a) - rank(b));
  const unfilled = sorted.filter((f) => f.code === "form.missing");
  const items = (of: Finding[]) =>
    of.map((f) => <FindingItem key={f.code + (f.field ?? "") + f.message} finding={f} />);
  return (
    <>
      <ul className="findings" aria-live="polite">
        {items(sorted.filter((f) => !unfilled.includes(f)))}
      </ul>
      <IrregularNote findings={findings} />
      {unfilled.length > 0 && (
        <details>
          <summary>尚有 {unfilled.length} 处未填写</summary>
          <ul className="findings">{items(unfilled)}</ul>
        </details>
      )}
    </>
  );
}

/** Says what follows if a form is sent although it records something that broke a rule. */
export function IrregularNote({ findings }: { findings: Finding[] }) {
  if (!findings.some((f) => f.irregular)) {
    return null;
  }
  return (
    <p className="muted">
      情况属实的，请照实提交。系统将如实记录不合规之处，告知本单位负责人（负责人本人登记的，告知其上级），并供审计查阅。
    </p>
  );
}

const rank = (f: Finding) => (f.stops ? -1 : order[f.level]);

/** How other places do it: an example, and no rule here. */
function Elsewhere({ examples }: { examples: string[] }) {
  return (
    <details className="panel panel-pad">
      <summary>其他地区的做法（仅供参考，不作为本区依据）</summary>
      <ul className="stack">
        {examples.map((e) => (
          <li key={e}>{e}</li>
        ))}
      </ul>
    </details>
  );
}

export function FindingItem({ finding: f }: { finding: Finding }) {
  return (
    <li className={f.stops ? "finding finding-stop" : "finding"}>
      {f.neutral ? <InfoCircleOutlined aria-label="说明" className="muted" /> : icons[f.level]}
      <span>{f.message}</span>
    </li>
  );
}

function Hits({ hits }: { hits: Check["hits"] }) {
  return (
    <section className="panel panel-pad stack">
      <h2>与清单对照</h2>
      <ListHits hits={hits} />
    </section>
  );
}

/** The days as they were before the form was changed last, by step: what moves is marked. */
function usePreviousDays(plan: Check["plan"]): Map<string, string | undefined> {
  const [kept, setKept] = useState({ now: plan, previous: plan });
  if (daysOf(plan) !== daysOf(kept.now)) {
    setKept({ now: plan, previous: kept.now });
  }
  return new Map(kept.previous.map((p) => [p.title, p.due_day]));
}

const daysOf = (plan: Check["plan"]) => plan.map((p) => `${p.title} ${p.due_day ?? ""}`).join("\n");

/** Who acts in a step, and when. A planned day needs nobody's name. */
function describeStep({ who, due_day, on }: Check["plan"][number]): string {
  const holders = who.join("、") || (on ? "" : "待确定");
  const day = due_day && shortDay(due_day) + (on ? "" : "前");
  return [holders, day].filter(Boolean).join("，");
}

function Plan({ plan }: { plan: Check["plan"] }) {
  const previous = usePreviousDays(plan);
  const [isWhole, setWhole] = useState(false);
  const main = plan.filter((p) => p.main);
  const shown = isWhole || main.length === 0 ? plan : main;
  return (
    <section className="panel panel-pad stack">
      <h2>预计办理日程</h2>
      <p className="muted">按当前提交时间及各环节最长办理期限推算，实际可能提前。</p>
      <ol className="plan">
        {shown.map((p, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a stage may come twice in a plan, its place is what it is
          <li key={i}>
            <p>
              <strong>{p.title}</strong>
            </p>
            <p className="muted">
              {describeStep(p)}
              {p.provisional ? "（暂定）" : ""}
              {previous.get(p.title) && previous.get(p.title) !== p.due_day && (
                <span className="tag tag-yellow">原 {shortDay(previous.get(p.title))}</span>
              )}
            </p>
          </li>
        ))}
      </ol>
      {main.length > 0 && (
        <Button size="small" aria-expanded={isWhole} onClick={() => setWhole(!isWhole)}>
          {isWhole ? "仅看主要日期" : `展开全部 ${plan.length} 个环节`}
        </Button>
      )}
    </section>
  );
}

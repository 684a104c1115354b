import { CheckCircleOutlined, ExclamationCircleOutlined, LoadingOutlined } from "@ant-design/icons";
import { Tabs } from "antd";
import { ChoiceField } from "../../components/ChoiceField";
import { DayInput } from "../../components/DayInput";
import { Failure } from "../../components/Loaded";
import { clockTime, dayOf, daysBetween, shortDay } from "../../lib/dates";
import type { DryRunQuery } from "./api";
import { Changes } from "./Changes";
import { useEditor } from "./context";
import { QuickFixButton } from "./Item";
import { quickFixOf } from "./quickFix";
import type { Flaw, Proof, View } from "./types";
import { Warnings } from "./Warnings";

interface Props {
  view: View;
  proving: DryRunQuery;
  onWay: (way: number) => void;
  from: string;
  onFrom: (day: string) => void;
}

/** Names what a draft is compared with: the published version, or else the template. */
export const baselineOf = (view: View) => (view.version > 0 ? `第 ${view.version} 版` : "模板");

/**
 * The side panel of the procedure editor, updated after every edit. It shows the draft's errors and warnings, a
 * simulated case day by day, and the changes. `proof` is the server's result of that check.
 */
export function DryRun({ view, proving: { proof, current, error, retry }, ...playing }: Props) {
  return (
    <aside className="panel def-side" aria-label="检查和预演" aria-busy={!current}>
      {error ? (
        <Failure error={error} onRetry={() => retry()} />
      ) : !proof ? (
        <p className="muted">正在检查…</p>
      ) : (
        <>
          <Flaws proof={proof} current={current} />
          <Warnings warnings={proof.warnings} />
          <Tabs
            size="small"
            items={[
              { key: "diary", label: "预演", children: <Diary proof={proof} {...playing} /> },
              {
                key: "changes",
                label: `修改内容（${proof.changes.length}）`,
                children: (
                  <Changes
                    changes={proof.changes}
                    none={view.version > 0 || view.template ? `与${baselineOf(view)}一致。` : "暂无可对比的版本。"}
                  />
                ),
              },
            ]}
          />
        </>
      )}
    </aside>
  );
}

function Flaws({ proof, current }: { proof: Proof; current: boolean }) {
  const { show, d } = useEditor();
  // One deadline that is not running causes many errors, so the error that has a quick fix comes first.
  const first = proof.flaws.find((f) => f.clock && quickFixOf(d, f)) ?? proof.flaws[0];
  const rest = proof.flaws.filter((f) => f !== first);
  const Sign = !current ? LoadingOutlined : first ? ExclamationCircleOutlined : CheckCircleOutlined;
  const one = (f: Flaw) => (
    <div key={f.message + f.line} className="def-flaw">
      <button type="button" onClick={() => show(f)}>
        {f.message}
      </button>
      <QuickFixButton flaw={f} />
    </div>
  );
  return (
    <div className={first ? "def-verdict def-verdict-flawed" : "def-verdict"}>
      <p role="status">
        <Sign aria-hidden /> <b>{first ? `有 ${proof.flaws.length} 处问题` : "检查通过"}</b>
        {first ? "，修改后方可发布" : "，所有路径均可办结"}
      </p>
      {first && one(first)}
      {rest.length > 0 && (
        <details>
          <summary>其余 {rest.length} 处</summary>
          {rest.map(one)}
        </details>
      )}
    </div>
  );
}

function Diary({ proof, onWay, from, onFrom }: { proof: Proof } & Pick<Props, "onWay" | "from" | "onFrom">) {
  const days = [...new Set(proof.diary.map((l) => dayOf(l.at)))];
  const [first, last] = [days[0], days[days.length - 1]];
  if (proof.ways.length === 0) {
    return <p className="muted">问题修改完毕后，此处将按实际日历预演各条办理路径。</p>;
  }
  return (
    <div className="stack">
      <ChoiceField
        label={`办理路径（共 ${proof.ways.length} 条）`}
        className="def-way"
        value={proof.way}
        virtual={false}
        classNames={{ popup: { root: "def-options def-ways" } }}
        options={proof.ways.map((label, value) => ({ value, label: `${value + 1}. ${label}` }))}
        onChange={onWay}
      />
      <div className="row">
        <span>假定于</span>
        <DayInput label="假定发起日期" value={from || first} onChange={onFrom} />
        <span>发起</span>
      </div>
      {first && last && (
        <p>
          <b>{first === last ? "当天办结" : `${shortDay(last)}办结，历时 ${daysBetween(first, last) + 1} 天`}</b>
          <span className="def-hint def-supposed">
            假定各环节最迟在下一个工作日答复；表单中的日期为示例，一般取 30 天后。
          </span>
        </p>
      )}
      <ol className="def-diary" aria-label="预演记录">
        {days.map((day) => (
          <li key={day}>
            <b>{shortDay(day)}</b>
            {proof.diary.map(
              (l, i) =>
                dayOf(l.at) === day && (
                  // biome-ignore lint/suspicious/noArrayIndexKey: the same can happen twice in a minute
                  <p key={i}>
                    <span className="muted num">{clockTime(l.at)}</span> <span>{l.text}</span>
                  </p>
                ),
            )}
          </li>
        ))}
      </ol>
    </div>
  );
}

import { Button } from "antd";
import { Fragment, lazy, Suspense, useState } from "react";
import type { CaseDetail, Forecast } from "../../api/types";
import { Abridged } from "../../components/Abridged";
import { shortDay } from "../../lib/dates";
import { Below } from "./Below";
import { Clocks } from "./Clocks";
import { describeMissedEntry, expectedDay, type ServerGraph, type ServerStep } from "./fromServer";

const CaseForecast = lazy(() => import("../forecast/CaseForecast"));

interface Props {
  detail: CaseDetail;
  graph: ServerGraph;
  step: ServerStep;
  forecast?: Forecast;
  onClose: () => void;
}

/** Shows one step of a case: who acts and when, where it leads, its legal basis, its deadlines, and what a delay would mean. */
export function StepPanel({ detail, graph, step, forecast, onClose }: Props) {
  const [trying, setTrying] = useState(false);
  const { number } = detail.case;
  const { mark, stages = [] } = step;
  const clocks = detail.deadlines.filter((d) => mark?.clocks?.includes(d.clock));
  const stage = detail.procedure.stages.find((s) => stages.includes(s.name));
  const expected = expectedDay(step, forecast);
  const ways = graph.edges
    .filter((e) => e.from === step.id)
    .map((e) => `${graph.steps.find((s) => s.id === e.to)?.title}${e.label ? `（${e.label}）` : ""}`);
  const wait = detail.waits.find((w) =>
    step.waits?.some((code) => (code.endsWith("*") ? w.what?.startsWith(code.slice(0, -1)) : w.what === code)),
  );
  const basis = stage?.basis.text ?? wait?.basis?.text;
  const missedEntry = describeMissedEntry(step, { tasks: detail.tasks, stages: detail.procedure.stages });
  const facts = [
    ["状态", missedEntry ?? stateOf(step, expected)],
    ["办理人", mark?.by ?? step.who],
    ["办理条件", step.when],
    ["下一步", ways.join("；")],
    // A deadline names its own basis.
    ["依据", clocks.some((d) => d.basis.text === basis) ? undefined : basis],
  ].filter(([, value]) => value);
  const open = forecast?.steps.find((s) => s.bodies.length > 0 && s.graph_step === step.id);
  return (
    <Below label={step.title} onClose={onClose}>
      <dl className="flow-facts">
        {facts.map(([name, value]) => (
          <Fragment key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </Fragment>
        ))}
      </dl>
      {clocks.length > 0 && <Clocks number={number} of={clocks} />}
      {clocks.length < (mark?.clocks?.length ?? 0) && <Abridged detail={detail} />}
      {open && (
        <p>
          <Button aria-expanded={trying} onClick={() => setTrying(!trying)}>
            按其他办理日期推算日程
          </Button>
        </p>
      )}
      {open && trying && (
        <Suspense>
          <CaseForecast number={number} step={open.step} />
        </Suspense>
      )}
    </Below>
  );
}

function stateOf({ mark, optional }: ServerStep, expected?: string): string {
  switch (mark?.state) {
    case "done":
      return `${shortDay(mark.day)}完成`;
    case "stopped":
      return mark.unneeded ? "无需办理：办件已转入其他分支" : `未完成，${shortDay(mark.day)}结束`;
    case "current":
      return `${mark.late ? "已超期" : "进行中"}，${shortDay(mark.from)}起${mark.day ? `，至${shortDay(mark.day)}止` : ""}`;
    default:
      if (optional || mark?.state === "offered") {
        return "可选";
      }
      return expected ? `未开始，预计${shortDay(expected)}完成` : "未开始";
  }
}

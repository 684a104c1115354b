import { useMemo, useState } from "react";
import { useSearchParams } from "react-router";
import type { CaseDetail } from "../../api/types";
import { Loaded } from "../../components/Loaded";
import { useCaseGraph, useForecast } from "./api";
import { CaseTimes, TimeLinks } from "./CaseTimes";
import { FlowPicture, type Selection } from "./FlowPicture";
import { labelCurrentExits, markDisputes, type ServerGraph, toPicture } from "./fromServer";
import { StepPanel } from "./StepPanel";

/** Draws the path of a case. Below it stands the selected step, or the days, the deadlines or the forecast of the whole case. */
export default function CaseFlow({ detail, ...selection }: Selection & { detail: CaseDetail }) {
  return (
    <Loaded query={useCaseGraph(detail.case.number)} rows={8}>
      {(graph) => <Flow detail={detail} graph={graph} {...selection} />}
    </Loaded>
  );
}

function Flow({ detail, graph, selected, onSelect }: Selection & { detail: CaseDetail; graph: ServerGraph }) {
  const [search] = useSearchParams();
  // The addresses of a case name the part that is open at first in `?tab=`.
  const [part, setPart] = useState(search.get("tab") ?? undefined);
  const forecast = useForecast(detail.case.number, !detail.case.closed_at && !detail.abridged).data;
  const { stages } = detail.procedure;
  const { tasks } = detail;
  const picture = useMemo(
    () => markDisputes(toPicture(labelCurrentExits(graph, stages), forecast, { tasks, stages }), tasks),
    [graph, stages, forecast, tasks],
  );
  const step = graph.steps.find((s) => s.id === selected);
  const select = (id: string | undefined) => {
    setPart(undefined);
    onSelect(id);
  };
  const openPart = (key: string | undefined) => {
    setPart(key);
    if (selected) {
      onSelect(undefined);
    }
  };
  return (
    <>
      <FlowPicture graph={picture} selected={selected} onSelect={select}>
        {forecast && <span>「预计」日期按各环节最长办理期限推算</span>}
        <TimeLinks detail={detail} part={part} onOpen={openPart} />
      </FlowPicture>
      {step && (
        <StepPanel
          key={step.id}
          detail={detail}
          graph={graph}
          step={step}
          forecast={forecast}
          onClose={() => onSelect(undefined)}
        />
      )}
      <CaseTimes detail={detail} part={part} />
    </>
  );
}

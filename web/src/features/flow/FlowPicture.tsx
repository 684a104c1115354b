import { DownOutlined, PlusOutlined, UpOutlined } from "@ant-design/icons";
import { Checkbox } from "antd";
import { type ReactNode, type RefObject, useEffect, useLayoutEffect, useMemo, useRef, useState } from "react";
import type { Box } from "./geometry";
import { Lines } from "./Lines";
import { type Line, layOut } from "./layout";
import { conditionLines, listText, narrowWidth, type PlacedPhase } from "./place";
import type { Graph, Step } from "./types";
import "./flow.css";

/** Which step of a picture is selected. */
export interface Selection {
  /** The id of the selected step. */
  selected?: string;
  /** A click on the selected step reports undefined. */
  onSelect: (step: string | undefined) => void;
}

interface Props extends Selection {
  /** Keep it the same object while it does not change: each new one is laid out anew. */
  graph: Graph;
  /** Stands at the end of the legend's line. */
  children?: ReactNode;
}

const leastWidth = 240;

const styleOf = ({ x, y, width, height }: Box) => ({ left: x, top: y, width, height });

const classes = (...names: (string | false | undefined)[]) => names.filter(Boolean).join(" ");

/** Draws a procedure within the width that it is given. Its steps are buttons in reading order. */
export function FlowPicture({ graph, selected, onSelect, children }: Props) {
  const [frame, width] = useWidth();
  useFocusReturn(frame, selected);
  const [unfolded, setUnfolded] = useState<string[]>([]);
  const foldable = useMemo(
    () => (width < narrowWidth ? graph.phases.filter((p) => p.state === "done").map((p) => p.id) : []),
    [graph, width],
  );
  const [complete, setComplete] = useState(false);
  const layout = useMemo(() => {
    const folded = foldable.filter((id) => !unfolded.includes(id));
    return width > 0 ? layOut(graph, width, { folded, isWanted: (e) => complete || e.from === selected }) : undefined;
  }, [graph, width, foldable, unfolded, complete, selected]);
  const further = layout?.further ?? [];
  const toggle = (id: string) =>
    setUnfolded(unfolded.includes(id) ? unfolded.filter((u) => u !== id) : [...unfolded, id]);
  return (
    <figure className="flow" aria-label="流程图">
      <div ref={frame} className="flow-frame" style={{ height: layout?.height }}>
        {layout?.phases.map((placed) => {
          const { id } = placed.phase;
          const fold = foldable.includes(id) ? { open: unfolded.includes(id), toggle: () => toggle(id) } : undefined;
          return (
            <PhaseView
              key={id}
              placed={placed}
              lines={layout.lines}
              listLead={graph.listLead ?? "可选"}
              fold={fold}
              selected={selected}
              onSelect={onSelect}
            />
          );
        })}
        {layout && <Lines lines={layout.lines} selected={selected} />}
      </div>
      <figcaption className="flow-caption">
        <Legend graph={graph} />
        {further.length > 0 && (
          <Checkbox checked={complete} onChange={(e) => setComplete(e.target.checked)}>
            显示其余 {further.length} 条连线
          </Checkbox>
        )}
        {children}
      </figcaption>
    </figure>
  );
}

/** Measures the width of an element, and follows its changes. */
function useWidth() {
  const ref = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => {
    const measure = () => {
      const measured = ref.current?.clientWidth ?? 0;
      // A page that is hidden or being captured has no width for a moment. The picture then stays as it is.
      setWidth((old) => (measured >= leastWidth ? measured : old || leastWidth));
    };
    const observer = new ResizeObserver(measure);
    if (ref.current) {
      observer.observe(ref.current);
    }
    measure();
    return () => observer.disconnect();
  }, []);
  return [ref, width] as const;
}

/** Gives the focus back to the step that was selected, if the focus has gone with what stood below the picture. */
function useFocusReturn(frame: RefObject<HTMLElement | null>, selected?: string) {
  const pressed = useRef<HTMLElement>(undefined);
  useEffect(() => {
    if (!selected && document.activeElement === document.body) {
      pressed.current?.focus();
    }
    pressed.current = frame.current?.querySelector<HTMLElement>("[aria-pressed=true]") ?? undefined;
  }, [frame, selected]);
}

interface PhaseProps extends Selection {
  placed: PlacedPhase;
  lines: Line[];
  listLead: string;
  /** It is set if the phase can be folded. */
  fold?: { open: boolean; toggle: () => void };
}

function PhaseView({ placed, lines, listLead, fold, selected, onSelect }: PhaseProps) {
  const { phase, box, head, blocks, steps, optional } = placed;
  const heading = (
    <>
      <b>{phase.title}</b> <span>{phase.note}</span>
    </>
  );
  const headProps = {
    className: classes("flow-head", phase.state && `flow-head-${phase.state}`),
    style: styleOf(head),
  };
  const pressable = (step: Step) => ({
    "aria-pressed": step.id === selected,
    "aria-current": step.state === "now" ? ("step" as const) : undefined,
    onClick: () => onSelect(step.id === selected ? undefined : step.id),
  });
  return (
    <div>
      {phase.state === "now" && <div className="flow-current" style={styleOf(box)} />}
      {fold ? (
        <button type="button" {...headProps} aria-expanded={fold.open} onClick={fold.toggle}>
          {heading} {fold.open ? <UpOutlined aria-hidden /> : <DownOutlined aria-hidden />}
        </button>
      ) : (
        <p {...headProps}>{heading}</p>
      )}
      {blocks
        .filter((block) => block.steps.length > 1)
        .map((block) => (
          <p key={block.steps[0]?.id} className="flow-group" style={styleOf(block.box)}>
            同时办理
          </p>
        ))}
      {steps.map(({ step, box }) => (
        <div key={step.id}>
          {step.when && (
            <p className="flow-when" style={{ left: box.x, top: box.y - 16, width: box.width }} title={step.when}>
              {conditionLines(step).join("\n")}
            </p>
          )}
          <button
            type="button"
            className={classes(
              "flow-step",
              step.state && `flow-${step.state}`,
              step.aside && "flow-aside",
              step.busy && "flow-busy",
              step.end && "flow-end",
            )}
            style={styleOf(box)}
            title={[step.title, step.note].filter(Boolean).join("：")}
            {...pressable(step)}
          >
            <span className="flow-title">{step.title}</span>{" "}
            {step.note && (
              <span className="flow-note">
                {step.state === "done" && "✓ "}
                {step.note}
              </span>
            )}{" "}
            <Exits step={step} />
            {step.badge && <span className={`flow-badge flow-badge-${step.badge.tone}`}>{step.badge.text}</span>}
          </button>
          <Pluses lines={lines} from={step.id} />
        </div>
      ))}
      {optional && (
        <p className="flow-optional" style={styleOf(optional.box)}>
          <span>{listLead}：</span>
          {optional.steps.map((step) => (
            <button key={step.id} type="button" {...pressable(step)}>
              {listText(step)}
            </button>
          ))}
        </p>
      )}
    </div>
  );
}

/** The ways on that are written into a step. Like the lines, they are no part of the step's name. */
function Exits({ step: { exits = [] } }: { step: Step }) {
  if (exits.length === 0) {
    return null;
  }
  return (
    <span className="flow-exits" aria-hidden>
      {exits.map(({ label, target }) => (
        <span key={label + target}>
          {label && <span>{label}</span>}
          <span>{target}</span>
        </span>
      ))}
    </span>
  );
}

/** The ＋ buttons on the lines that leave a step. They follow the step in the keyboard's order. */
function Pluses({ lines, from }: { lines: Line[]; from: string }) {
  return lines.map(({ edges, plus }) => {
    const insert = edges.find((e) => e.from === from && e.insert)?.insert;
    if (!insert || !plus) {
      return null;
    }
    const { label, onClick } = insert;
    return (
      <button
        key={label}
        type="button"
        className="flow-plus"
        style={styleOf(plus)}
        aria-label={label}
        title={label}
        onClick={onClick}
      >
        <PlusOutlined aria-hidden />
      </button>
    );
  });
}

function Legend({ graph }: { graph: Graph }) {
  const walked = graph.steps.some((s) => s.state === "done") || graph.edges.some((e) => e.taken);
  const signs = [
    { shown: walked, className: "flow-sign-taken", text: "已流转" },
    { shown: true, className: "flow-sign-ahead", text: walked ? "未流转" : "正常流转" },
    { shown: graph.edges.some((e) => e.back), className: "flow-sign-back", text: "退回、重办" },
    { shown: graph.steps.some((s) => s.aside), className: "flow-sign-aside", text: "特定情形下办理" },
  ];
  return signs
    .filter((sign) => sign.shown)
    .map(({ className, text }) => (
      <span key={text} className="flow-sign">
        <i className={className} /> {text}
      </span>
    ));
}

import { Button, Skeleton } from "antd";
import { type ReactNode, useCallback, useMemo, useState } from "react";
import { FlowPicture } from "../flow/FlowPicture";
import { useDefinitions, useDryRun } from "./api";
import { idOf, useEditor } from "./context";
import { Add, FormRow, SelectField, Tool } from "./controls";
import { type Addition, addLine } from "./create";
import { Item } from "./Item";
import { LineForm } from "./LineForm";
import { titleOf } from "./labels";
import { laneName, listsOf, moveLine, type Placed, placeOf, placesOf, putLine, type Spot, without } from "./order";
import { type Gap, gapAfter, graphOf, start, unfinished } from "./picture";
import { holdsFixed, isFixed, removeLine } from "./references";
import { StepChoices } from "./StepChoices";
import { removeTier, tiersOf } from "./tiers";

/** The value of `opened` while the user chooses the kind of a new step. */
const adding = "@adding";

/**
 * The editor's tab for the steps of a procedure (its order), drawn as a flow chart. Below the chart is the form of the
 * selected step or the choice of a new one, beside the dry run.
 */
export function Order({ dryRun }: { dryRun: ReactNode }) {
  const { kind, d, proof, readOnly, opened, open, showBasics } = useEditor();
  const { proof: drawn, error } = useDryRun(kind, d, { picture: true });
  const [gap, setGap] = useState<Gap>();
  const insert = useCallback(
    (at: Gap) => {
      setGap(at);
      open(adding);
    },
    [open],
  );
  const onInsert = readOnly ? undefined : insert;
  const graph = useMemo(
    () => drawn?.picture && graphOf(d, drawn.picture, proof, onInsert),
    [d, drawn, proof, onInsert],
  );
  const select = (id: string | undefined) => {
    if (id === start) {
      showBasics();
    } else if (id === unfinished && !readOnly) {
      insert({ spot: { index: d.order.length }, label: "在末尾添加步骤" });
    } else {
      open(drawn?.picture?.graph.steps.find((s) => s.id === id)?.line ?? id);
    }
  };
  const at = placeOf(d, opened);
  // A conditional end has a different id in the chart than in the definition.
  const selected = graph?.steps.find((s) => s.id.endsWith(`:${opened}`))?.id ?? opened;
  const missing =
    drawn || error ? <p>暂时无法生成流程图。请先修改检查发现的问题，或刷新页面。</p> : <Skeleton active />;
  return (
    <div className="def-order">
      <p className="muted">{readOnly ? "点击环节查看详情。" : "点击环节进行修改，点击加号添加环节。"}</p>
      {graph ? <FlowPicture graph={graph} selected={selected} onSelect={select} /> : missing}
      <div className="def-columns">
        {at && <LineItem key={at.name} at={at} onInsert={insert} />}
        {opened === adding && gap && <Additions gap={gap} />}
        {dryRun}
      </div>
    </div>
  );
}

function LineItem({ at, onInsert }: { at: Placed; onInsert: (gap: Gap) => void }) {
  const { d, edit, open, proof } = useEditor();
  const { line, name, index } = at;
  const title = titleOf(d, line);
  const tiers = tiersOf(d, at);
  const said = proof?.words.find((w) => w.line === name);
  const text = said?.text ?? title;
  const cut = line.ask ? text.lastIndexOf(`${title}（`) : -1;
  const move = (to: Spot) => edit((old) => moveLine(old, name, to));
  const by = (steps: number) => () => move({ parent: at.parent, lane: at.lane, index: index + steps });
  const others = placesOf(d).filter((p) => ![p, ...p.within].includes(at));
  const spots = [
    { label: "流程开头", spot: { index: 0 } },
    ...others.flatMap((p) => [
      ...listsOf(p.line).map((_, lane) => ({
        label: `${p.no} ${p.line.side ? `${laneName(lane)}分支` : titleOf(d, p.line)} 之内`,
        spot: { parent: p.name, lane, index: 0 },
      })),
      { label: `${p.no} ${titleOf(d, p.line)} 之后`, spot: { parent: p.parent, lane: p.lane, index: p.index + 1 } },
    ]),
  ];
  return (
    <Item
      name={name}
      no={at.no}
      title={title}
      words={
        cut < 0 ? (
          text
        ) : (
          <>
            {text.slice(0, cut)}
            <b>{title}</b>
            {text.slice(cut + title.length)}
          </>
        )
      }
      strong={Boolean(line.ask)}
      fixed={isFixed(d, line)}
      up={index > 0 ? by(-1) : undefined}
      down={index < at.list.length - 1 ? by(2) : undefined}
      remove={holdsFixed(d, name) ? undefined : (old) => (tiers ? removeTier(old, tiers, name) : removeLine(old, name))}
      tools={
        <>
          {" "}
          <SelectField
            key={at.no}
            label="移动步骤"
            placeholder="移至…"
            value={undefined}
            options={spots.map((s, i) => ({ value: String(i), label: s.label }))}
            onChange={(i) => {
              move(spots[Number(i)]?.spot ?? at);
              open(name);
            }}
          />
          <Button size="small" onClick={() => onInsert(gapAfter(d, at))}>
            在其后添加步骤
          </Button>
        </>
      }
    >
      <LineForm at={at} />
      <Lanes at={at} />
    </Item>
  );
}

/** Adds and removes the lanes of a line that runs several side by side. */
function Lanes({ at }: { at: Placed }) {
  const { d, edit } = useEditor();
  const { side } = at.line;
  if (!side) {
    return null;
  }
  const put = (lanes: typeof side) => edit((old) => putLine(old, { ...at.line, side: lanes }));
  return (
    <FormRow lead="分支">
      {side.map(({ do: list }, lane) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a lane has nothing but its place
        <span key={lane}>
          {laneName(lane)}分支
          {side.length > 1 && !list.some((l) => holdsFixed(d, l.name ?? "")) && (
            <Tool does="remove" label={`删除${laneName(lane)}分支`} onClick={() => put(without(side, lane))} />
          )}
        </span>
      ))}
      <Add onClick={() => put([...side, { do: [] }])}>添加分支</Add>
    </FormRow>
  );
}

/** Offers the kinds of line that can be put into a gap. */
function Additions({ gap }: { gap: Gap }) {
  const { d, edit, open, posts } = useEditor();
  const connections = useDefinitions().data?.connections;
  const add = (what: Addition) => {
    const [next, name] = addLine(d, gap.spot, what, connections, posts);
    edit(() => next);
    open(name, true);
  };
  return (
    <section id={idOf(adding)} className="def-item def-open def-adding" aria-label={gap.label}>
      <h2>{gap.label}</h2>
      <StepChoices onChoose={add} />
      <Button size="small" onClick={() => open(undefined)}>
        取消添加
      </Button>
    </section>
  );
}

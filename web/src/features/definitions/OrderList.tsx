import { CloseOutlined, PlusOutlined } from "@ant-design/icons";
import { useState } from "react";
import { useDefinitions } from "./api";
import { useEditor } from "./context";
import { Add, SelectField, Tool } from "./controls";
import { type Addition, additions, addLine } from "./create";
import { Item } from "./Item";
import { LineForm } from "./LineForm";
import { titleOf } from "./labels";
import { type ListAt, laneName, listsOf, moveLine, type Placed, placesOf, putLine, type Spot, without } from "./order";
import { holdsFixed, isFixed, removeLine } from "./references";

/** The order as a numbered list in words. */
export function OrderList() {
  const { d, posts } = useEditor();
  const starters = [...d.starts.map((role) => posts.find((p) => p.role === role)?.name), d.public && "居民"];
  return (
    <div>
      <p className="def-start">{starters.filter(Boolean).join("、")}发起</p>
      <List at={{}} places={placesOf(d)} />
    </div>
  );
}

function List({ at, places }: { at: ListAt; places: Placed[] }) {
  const own = places.filter((p) => p.parent === at.parent && p.lane === at.lane);
  const above = places.find((p) => p.name === at.parent);
  const lane = above?.line.side ? `${laneName(at.lane ?? 0)}路` : "";
  return (
    <>
      <Gap spot={{ ...at, index: 0 }} label={above ? `在第 ${above.no} 步${lane}里面加一步` : "在最前面加一步"} />
      <ol>
        {own.map((p) => (
          <li key={p.name} className={(p.line.end || p.line.go) && !p.line.when?.length ? "def-stop" : undefined}>
            <LineItem at={p} places={places} />
            <Within at={p} places={places} />
            <Gap spot={{ ...at, index: p.index + 1 }} label={`在第 ${p.no} 步后面加一步`} />
          </li>
        ))}
      </ol>
    </>
  );
}

function LineItem({ at, places }: { at: Placed; places: Placed[] }) {
  const { d, edit, open, proof } = useEditor();
  const { line, name, index } = at;
  const title = titleOf(d, line);
  const said = proof?.words.find((w) => w.line === name);
  const text = said?.text ?? title;
  const cut = line.ask ? text.lastIndexOf(`${title}（`) : -1;
  const move = (to: Spot) => edit((old) => moveLine(old, name, to));
  const by = (steps: number) => () => move({ parent: at.parent, lane: at.lane, index: index + steps });
  const others = places.filter((p) => ![p, ...p.within].includes(at));
  const spots = [
    { label: "最前面", spot: { index: 0 } },
    ...others.flatMap((p) => [
      ...listsOf(p.line).map((_, lane) => ({
        label: `${p.no} ${p.line.side ? `${laneName(lane)}路` : titleOf(d, p.line)} 里面`,
        spot: { parent: p.name, lane, index: 0 },
      })),
      { label: `${p.no} ${titleOf(d, p.line)} 后面`, spot: { parent: p.parent, lane: p.lane, index: p.index + 1 } },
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
      details={said?.answers}
      strong={Boolean(line.ask)}
      fixed={isFixed(d, line)}
      up={index > 0 ? by(-1) : undefined}
      down={index < at.list.length - 1 ? by(2) : undefined}
      remove={holdsFixed(d, name) ? undefined : (old) => removeLine(old, name)}
      tools={
        <SelectField
          key={at.no}
          label="移到别处"
          placeholder="移到…"
          value={undefined}
          options={spots.map((s, i) => ({ value: String(i), label: s.label }))}
          onChange={(i) => {
            move(spots[Number(i)]?.spot ?? at);
            open(name);
          }}
        />
      }
    >
      <LineForm at={at} />
    </Item>
  );
}

/** The lists within a line. */
function Within({ at, places }: { at: Placed; places: Placed[] }) {
  const { d, edit } = useEditor();
  const { side } = at.line;
  const put = (lanes: typeof side) => edit((old) => putLine(old, { ...at.line, side: lanes }));
  return (
    <>
      {listsOf(at.line).map((list, lane) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a lane has nothing but its place
        <div key={lane} className="def-within">
          {side && (
            <p className="def-lane">
              {laneName(lane)}路
              {side.length > 1 && !list.some((l) => holdsFixed(d, l.name ?? "")) && (
                <Tool does="remove" label={`删除${laneName(lane)}路`} onClick={() => put(without(side, lane))} />
              )}
            </p>
          )}
          <List at={{ parent: at.name, lane }} places={places} />
          {side && lane === side.length - 1 && <Add onClick={() => put([...side, { do: [] }])}>再加一路</Add>}
        </div>
      ))}
    </>
  );
}

/** Between two lines: what can be put there. */
function Gap({ spot, label }: { spot: Spot; label: string }) {
  const { d, edit, open, readOnly } = useEditor();
  const connections = useDefinitions().data?.connections;
  const [choosing, setChoosing] = useState(false);
  if (readOnly) {
    return <div className="def-gap def-gap-plain" />;
  }
  const add = (what: Addition) => {
    const [next, name] = addLine(d, spot, what, connections);
    edit(() => next);
    open(name, true);
    setChoosing(false);
  };
  return (
    <div className="def-gap">
      <button
        type="button"
        className="def-plus"
        aria-label={label}
        title={label}
        aria-expanded={choosing}
        onClick={() => setChoosing(!choosing)}
      >
        {choosing ? <CloseOutlined aria-hidden /> : <PlusOutlined aria-hidden />}
      </button>
      {choosing && (
        <div className="def-additions">
          {Object.entries(additions).map(([group, all]) => (
            <fieldset key={group}>
              <legend>{group}</legend>
              {Object.entries(all).map(([what, [title, hint]]) => (
                <button key={what} type="button" onClick={() => add(what as Addition)}>
                  <b>{title}</b> <span>{hint}</span>
                </button>
              ))}
            </fieldset>
          ))}
        </div>
      )}
    </div>
  );
}

import { useQueryClient } from "@tanstack/react-query";
import { Button, Checkbox, Input } from "antd";
import type { TextAreaRef } from "antd/es/input/TextArea";
import { type KeyboardEvent, type ReactNode, useMemo, useRef, useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { RollFound } from "../../../api/types";
import { useDebounced } from "../../../lib/useDebounced";
import { mostTerms, rollSearch, useRollSearch } from "./api";
import { describe, entriesOf, isName, keyOf, meant, type Person, personOf, repeatsOf } from "./terms";

interface Props {
  id: string;
  title: string;
  /** The case whose roll is searched. Without one, names are taken as they are typed. */
  number?: string;
  /** The titles of the two people of a row, where rows have two. */
  pair?: [string, string];
  /** Whether the list has the person already. */
  has: (p: Person) => boolean;
  onAdd: (rows: Person[][]) => void;
  /** Leaving the search adds those who are ticked. */
  addsOnLeave?: boolean;
  /** Values for all rows that are added. */
  children?: ReactNode;
}

/** One row that an entry can stand for. */
interface Offer {
  key: string;
  people: Person[];
  /** It is ticked unless the user says otherwise. */
  sure: boolean;
  note?: string;
}

interface Entry {
  text: string;
  /** How often it is written. */
  times: number;
  hint?: string;
  offers: Offer[];
}

const termsOf = (text: string, pairs: boolean) => [...new Set(entriesOf(text, pairs).flat())].slice(0, mostTerms);

/** What each entry of the text can mean. `found` is undefined where there is no roll to search. */
function interpret(text: string, pairs: boolean, found: RollFound[] | undefined): Entry[] {
  const entries = repeatsOf(text, pairs);
  const byTerm = new Map(found?.map((f) => [f.term, f]));
  return entries.map(({ terms, times }): Entry => {
    const key = terms.join(" ");
    const [term = ""] = terms;
    const f = byTerm.get(term);
    if (found && terms.some((t) => !byTerm.has(t))) {
      return { text: key, times, hint: `一次最多查询 ${mostTerms} 人，请先加入已查到的人员`, offers: [] };
    }
    if (terms.length > 1 || !f) {
      const people = terms.map((t): Person => meant(byTerm.get(t)) ?? (pairs ? personOf(t) : { name: t }));
      return people.every((p) => isName(p.name))
        ? { text: key, times, offers: [{ key, people, sure: true }] }
        : { text: key, times, hint: found ? `选民名单中未找到“${key}”` : `“${key}”不是有效的姓名`, offers: [] };
    }
    const one = meant(f);
    const listed = entries.length === 1 || f.exact.length === 0 ? [...f.exact, ...f.similar] : f.exact;
    const offers: Offer[] = listed.map((p) => ({ key: keyOf(p), people: [p], sure: p === one }));
    if (f.exact.length === 0 && isName(term)) {
      offers.push({ key, people: [{ name: term }], sure: false, note: "未列入名单，以输入的姓名为准" });
    }
    return { text: key, times, hint: hintOf(f), offers };
  });
}

function hintOf({ term, exact, similar, more }: RollFound): string | undefined {
  if (exact.length > 1) {
    return `名单上有 ${exact.length} 位${term}，请选择`;
  }
  if (exact.length === 1) {
    return undefined;
  }
  return similar.length === 0
    ? `选民名单中未找到“${term}”`
    : `与“${term}”相近的人员${more ? `（另有 ${more} 人，请补充关键字）` : ""}`;
}

/** Moves the focus between the text and the matches with the arrow keys. */
function step(e: KeyboardEvent<HTMLElement>) {
  const by = { ArrowDown: 1, ArrowUp: -1 }[e.key];
  const stops = [...e.currentTarget.querySelectorAll<HTMLElement>("textarea, .picker-matches input:enabled")];
  const at = stops.indexOf(e.target as HTMLElement);
  const inText = e.target instanceof HTMLTextAreaElement && e.target.value.includes("\n", e.target.selectionEnd);
  if (by && at >= 0 && stops[at + by] && !inText) {
    e.preventDefault();
    stops[at + by]?.focus();
  }
}

/** Finds people on the roll, several at once, and adds those who are ticked. What stays in doubt stays in the text. */
export function RollSearch({ id, title, number, pair, has, onAdd, addsOnLeave, children }: Props) {
  const client = useQueryClient();
  const box = useRef<TextAreaRef>(null);
  const adding = useRef(false);
  const [text, setText] = useState("");
  const [ticks, setTicks] = useState<Record<string, boolean>>({});
  const settled = useDebounced(text, number ? 250 : 0);
  const pairs = Boolean(pair);
  const search = useRollSearch(number, termsOf(settled, pairs));
  const entries = useMemo(
    () => (text.trim() && (search.data || !number) ? interpret(settled, pairs, search.data) : []),
    [text, settled, pairs, search.data, number],
  );
  const listed = (o: Offer) => o.people.length === 1 && o.people.some(has);
  const ticked = (o: Offer) => !listed(o) && (ticks[o.key] ?? o.sure);
  const chosenIn = (all: Entry[]) => [
    ...new Map(all.flatMap((e) => e.offers.filter(ticked)).map((o) => [o.key, o])).values(),
  ];

  const add = async (refocus = true) => {
    const terms = termsOf(text, pairs);
    if (terms.length === 0 || adding.current) {
      return;
    }
    adding.current = true;
    try {
      const all = interpret(text, pairs, number ? await client.fetchQuery(rollSearch(number, terms)) : undefined);
      const chosen = chosenIn(all);
      const done = (o: Offer) => chosen.some((c) => c.key === o.key) || (o.sure && listed(o));
      if (chosen.length > 0) {
        onAdd(chosen.map((o) => o.people));
      }
      // A name that is written twice may mean two people, so it stays until both are added or the user removes it.
      const timesLeft = (e: Entry) => Math.max(0, e.times - e.offers.filter(done).length);
      const rest = all.flatMap((e) => Array<string>(timesLeft(e)).fill(e.text));
      setText((now) => rest.join("\n") + (now.startsWith(text) ? now.slice(text.length) : now));
      setTicks({});
      if (refocus) {
        box.current?.focus();
      }
    } catch {
      // The search's error is shown below the text.
    } finally {
      adding.current = false;
    }
  };
  const count = chosenIn(entries).length;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it handles the keys of the controls inside
    <div
      className="picker-search"
      onBlur={(e) => {
        if (addsOnLeave && e.relatedTarget && !e.currentTarget.contains(e.relatedTarget)) {
          void add(false);
        }
      }}
      onKeyDown={(e) => {
        const own = e.target instanceof Element && e.target.matches("textarea, .picker-matches input");
        if (e.nativeEvent.isComposing || !own) {
          return;
        }
        if (e.key === "Enter" && !e.shiftKey && (text.trim() || !(e.ctrlKey || e.metaKey))) {
          e.preventDefault();
          e.stopPropagation();
          void add();
        }
        step(e);
      }}
    >
      {children}
      <div className="picker-entry">
        <Input.TextArea
          ref={box}
          id={id}
          aria-label={`加入${title}`}
          aria-describedby={`${id}__how`}
          data-pending={text.trim() ? `${title}中尚有未加入的人员，请加入或从输入框中删除。` : undefined}
          value={text}
          autoSize={{ minRows: 1, maxRows: 6 }}
          placeholder={pair ? `${pair[0]}的姓名${number ? "或编号" : ""}` : number ? "姓名、编号、小组或房号" : "姓名"}
          onChange={(e) => setText(e.target.value)}
        />
        <Button type={count > 0 ? "primary" : "default"} onClick={() => void add()}>
          {count > 0 ? `加入 ${count} ${pair ? "项" : "人"}` : "加入名单"}
        </Button>
      </div>
      <p className="muted picker-how" id={`${id}__how`}>
        {number ? "从选民名单中查找，" : "此处无法查找选民名单，请输入姓名，"}
        按回车键加入。多人以顿号分隔，也可从表格中粘贴。
        {pair && `每行填写两人时以空格分隔，前一位为${pair[0]}，后一位为${pair[1]}。`}
      </p>
      {search.error && <p className="field-errors">{errorMessage(search.error)}</p>}
      {entries.length > 0 && (
        <ul className="picker-matches" aria-label={`匹配的${title}`}>
          {entries.map((entry) => (
            <li key={entry.text}>
              {entry.times > 1 && <p className="field-errors">{`“${entry.text}”出现 ${entry.times} 次，请核对`}</p>}
              {entry.hint && <p className="field-errors">{entry.hint}</p>}
              {entry.offers.map((o) => (
                <Checkbox
                  key={o.key}
                  checked={ticked(o)}
                  disabled={listed(o)}
                  onChange={(e) => setTicks({ ...ticks, [o.key]: e.target.checked })}
                >
                  {o.people.map((p, i) => (
                    <span key={pair?.[i] ?? p.name}>
                      {i > 0 && ` → ${pair?.[i]} `}
                      {p.name} <span className="muted num">{describe(p)}</span>
                    </span>
                  ))}
                  <span className="muted">{listed(o) ? " 已加入" : o.note}</span>
                </Checkbox>
              ))}
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}

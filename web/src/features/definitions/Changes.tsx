import { useProcedure } from "../../api/procedures";
import { tags } from "../../lib/names";
import type { Difference } from "./types";

/** Spells out the letter with which the server marks how certain a legal basis is. */
const plain = (text: string) => text.replace(/〔([TXMPD])〕/g, (_, tag: string) => `（${tags[tag]}）`);

/** Shows a linked procedure and its fields by their titles, where the server's text has their codes. */
function Linked({ kind, taken }: { kind: string; taken: string }) {
  const { data } = useProcedure(kind);
  const titled = (_: string, field: string) => `→ 「${data?.schema.properties?.[field]?.title ?? "？"}」`;
  return `${data?.name ?? "其他事项"}${taken.replace(/→ (\w+)/g, titled)}`;
}

function Said({ linked, text }: { linked?: boolean; text: string }) {
  const [, kind, taken = ""] = (linked && /^([a-z][\w-]*)(，.*)?$/.exec(text)) || [];
  return kind ? <Linked kind={kind} taken={taken} /> : plain(text);
}

/** Lists the differences between two versions of a procedure definition. */
export function Changes({ changes, none }: { changes: Difference[]; none: string }) {
  if (changes.length === 0) {
    return <p className="muted">{none}</p>;
  }
  return (
    <ul className="def-changes">
      {changes.map((c, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two can say the same
        <li key={i}>
          <p>
            <span className={`tag tag-${!c.before ? "accent" : c.after ? "yellow" : "grey"}`}>
              {!c.before ? "新增" : c.after ? "修改" : "删除"}
            </span>{" "}
            <b>{c.what}</b>
          </p>
          {c.before && (
            <p className="muted">
              修改前：
              <Said linked={c.linked} text={c.before} />
            </p>
          )}
          {c.after && (
            <p>
              {c.before && "修改后："}
              <Said linked={c.linked} text={c.after} />
            </p>
          )}
        </li>
      ))}
    </ul>
  );
}

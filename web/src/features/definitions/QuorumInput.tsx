import { useState } from "react";
import { FormRow, NumberField, SelectField } from "./controls";
import { optionsOf } from "./labels";
import type { Editing, Stage } from "./types";

type Quorum = NonNullable<Stage["quorum"]>;

const shares = {
  half: { num: 1, den: 2, strict: true },
  halfOrMore: { num: 1, den: 2, strict: false },
  twoThirds: { num: 2, den: 3, strict: false },
};
const ways = optionsOf({
  half: "过半数",
  halfOrMore: "半数以上（含半数）",
  twoThirds: "三分之二以上（含）",
  share: "其他比例",
  count: "最低票数",
});
const bounds = optionsOf({ from: "以上（含本数）", over: "以上（不含本数）" });

/** Edits how many of the people who are asked in a stage must agree. */
export function QuorumInput({ value: { count, share }, onChange }: Editing<Quorum>) {
  const [typing, setTyping] = useState(false);
  const usual = Object.entries(shares).find(
    ([, s]) => s.num === share?.num && s.den === share.den && s.strict === share.strict,
  );
  const way = ways.find((o) => o.value === (share ? (!typing && usual?.[0]) || "share" : "count"))?.value;
  const choose = (next: NonNullable<typeof way>) => {
    setTyping(next === "share");
    onChange(
      next === "count" ? { count: 2 } : { share: next === "share" ? { num: 3, den: 4, strict: false } : shares[next] },
    );
  };
  return (
    <FormRow lead="通过条件" hint="以应答复的全体成员为基数，未答复的不计为同意。结果确定后，其余人员无需办理。">
      <SelectField label="通过所需的比例或票数" value={way} options={ways} onChange={choose} />
      {!share && <NumberField label="最低票数" value={count} onChange={(n) => onChange({ count: n })} />}
      {share && way === "share" && (
        <>
          <NumberField label="分母" value={share.den} onChange={(den = 0) => onChange({ share: { ...share, den } })} />
          <span>分之</span>
          <NumberField label="分子" value={share.num} onChange={(num = 0) => onChange({ share: { ...share, num } })} />
          <SelectField
            label="是否含本数"
            value={share.strict ? "over" : "from"}
            options={bounds}
            onChange={(bound) => onChange({ share: { ...share, strict: bound === "over" } })}
          />
        </>
      )}
      <span>同意</span>
    </FormRow>
  );
}

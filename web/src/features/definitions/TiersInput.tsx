import { useState } from "react";
import { MoneyInput } from "../../components/MoneyInput";
import { formatYuan } from "../../lib/money";
import { useEditor } from "./context";
import { Add, FormRow, Part, SelectField, Tool } from "./controls";
import { addPayment } from "./create";
import { fieldOptions, optionsOf } from "./labels";
import { answersOf } from "./meaning";
import { officeOf } from "./offices";
import { type Placed, placeOf, replaced } from "./order";
import { leaderTitles } from "./people";
import { gapAfter } from "./picture";
import { holdsFixed, isReferredTo } from "./references";
import { addTier, ascend, putTiers, removeTier, splitIntoTiers, type Tiers, tiersOf, withApprover } from "./tiers";
import type { Who } from "./types";
import { WhoInput } from "./WhoInput";

/**
 * Edits approval tiers, in which the amount decides who approves, as one list of limits and approvers. For a plain
 * approval stage, it offers to create the tiers. `at` is the stage being edited, with its position among the steps.
 */
export function TiersInput({ at }: { at: Placed }) {
  const { d: definition, edit, posts, open, readOnly } = useEditor();
  // The superior is told when a stage of this procedure is late, and is the default approver of a tier.
  const superior = definition.above;
  const [hasAdded, setHasAdded] = useState(false);
  // A limit that is refused goes back to what it was before the typing, not to one of its first digits.
  const [before, setBefore] = useState(0);
  const [refused, setRefused] = useState<{ index: number; limit?: number }>();
  const tiers = tiersOf(definition, at);
  const nameOf = (who: Who) =>
    who.leader
      ? leaderTitles[who.leader].replace("发起人的", "")
      : (officeOf(who.role) ?? posts.find((p) => p.role === who.role))?.name;
  const add = () => {
    setHasAdded(true);
    edit((old) => (tiers ? addTier(old, tiers, nameOf(superior)) : splitIntoTiers(old, at, nameOf(superior))));
  };
  if (!tiers) {
    const approves = at.line.ask?.answers.some((a) => a.means === "consent") && !at.line.ask.anytime;
    // The tiers would replace the stage's own conditions with those on the amount.
    const hasConditions = Boolean(at.line.when?.length);
    // A field, a condition or a return that names this stage needs it to run, but only one of the tiers does.
    const isNamedElsewhere = isReferredTo(definition, at.name);
    const canSplit = approves && !readOnly && !hasConditions && !isNamedElsewhere;
    return canSplit ? (
      <FormRow lead="分级">
        <Add onClick={add}>按金额分级审批</Add>
      </FormRow>
    ) : null;
  }
  const { lines, limits, startsAtLimit } = tiers;
  const put = (some: Partial<Tiers>) => edit((old) => putTiers(old, { ...tiers, ...some }));
  const setLimit = (index: number, limit?: number) => {
    const rising = limit && ascend(replaced(limits, index, limit)) ? limit : undefined;
    setRefused(rising ? undefined : { index, limit });
    put({ limits: replaced(limits, index, rising ?? before) });
  };
  const remove = (name = "") => {
    setRefused(undefined);
    edit((old) => removeTier(old, tiers, name));
    if (name === at.name) {
      open(lines.find((l) => l.name !== name)?.name);
    }
  };
  return (
    <FormRow lead="分级" hint="每个办件仅由其中一级审批。在流程图中点击相应环节，可修改其名称、期限和答复。">
      <span>按</span>
      <SelectField
        label="分级金额字段"
        value={tiers.of}
        options={fieldOptions(definition.form.filter((f) => f.type === "money"))}
        onChange={(of) => put({ of })}
      />
      <SelectField
        label="金额等于限额时的处理方式"
        value={startsAtLimit ? "higher" : "lower"}
        options={optionsOf({ lower: "等于限额时由较低一级审批", higher: "等于限额时由较高一级审批" })}
        onChange={(to) => put({ startsAtLimit: to === "higher" })}
      />
      {lines.map((line, i) => (
        <Part key={line.name}>
          <span>{i === limits.length ? "更高金额" : startsAtLimit ? "低于" : "不超过"}</span>
          {i < limits.length && (
            <MoneyInput
              aria-label={`第 ${i + 1} 级的限额`}
              value={refused?.index === i ? refused.limit : limits[i]}
              autoFocus={hasAdded}
              onFocus={(e) => {
                setBefore(limits[i] ?? 0);
                e.target.select();
              }}
              onChange={(limit) => setLimit(i, limit)}
            />
          )}
          <span>由</span>
          <WhoInput
            label={`第 ${i + 1} 级审批人`}
            at={placeOf(definition, line.name)}
            value={line.ask?.who ?? superior}
            onChange={(who) => put({ lines: replaced(lines, i, withApprover(line, who, nameOf)) })}
          />
          {!holdsFixed(definition, line.name ?? "") && (
            <Tool does="remove" label={`删除第 ${i + 1} 级`} onClick={() => remove(line.name)} />
          )}
          {refused?.index === i && (
            <p className="field-errors">限额须逐级递增。本级限额未修改，仍为 {formatYuan(limits[i] ?? 0)} 元。</p>
          )}
        </Part>
      ))}
      <Add onClick={add}>添加一级</Add>
      {!answersOf(definition).some((a) => a.pays) && (
        <Add onClick={() => edit((old) => addPayment(old, gapAfter(old, at).spot, posts))}>批准后付款</Add>
      )}
    </FormRow>
  );
}

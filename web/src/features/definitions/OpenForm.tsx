import { Loaded } from "../../components/Loaded";
import { useProcedure, useProcedures } from "../launch/api";
import { useEditor } from "./context";
import { Part, Pick, Say } from "./controls";
import type { Editing, Open } from "./types";
import { fieldOptions } from "./words";

/** A linked case: which procedure, and which of its fields are filled in from ours. */
export function OpenForm({ value, onChange }: Editing<Open>) {
  const { kind } = useEditor();
  return (
    <Loaded query={useProcedures()} rows={1}>
      {(cards) => (
        <>
          <Say lead="发起" hint="以本件发起人的名义发起。后面的步骤可以按它的结果加条件。">
            <Pick
              label="发起哪个事项"
              value={value.kind}
              options={cards.filter((c) => c.kind !== kind).map((c) => ({ value: c.kind, label: c.name }))}
              onChange={(other) => onChange({ kind: other })}
            />
          </Say>
          {cards.some((c) => c.kind === value.kind) && <Taken value={value} onChange={onChange} />}
        </>
      )}
    </Loaded>
  );
}

function Taken({ value, onChange }: Editing<Open>) {
  const ours = [{ value: "", label: "不带" }, ...fieldOptions(useEditor().d.form)];
  const take = (theirs: string, from: string) =>
    onChange({
      ...value,
      take: Object.fromEntries(Object.entries({ ...value.take, [theirs]: from }).filter(([, name]) => name)),
    });
  return (
    <Loaded query={useProcedure(value.kind)} rows={2}>
      {({ schema: { properties = {}, required = [] }, stages }) => {
        const filed = Object.keys(properties).filter((name) => !stages.some((s) => s.asks?.includes(name)));
        return (
          <Say lead="带过去">
            {[...new Set([...filed, ...Object.keys(value.take ?? {})])].map((name) => {
              const title = properties[name]?.title ?? "已经没有的栏目";
              return (
                <Part key={name}>
                  <span>
                    它的「{title}」{required.includes(name) && "（必填）"}取自
                  </span>
                  <Pick
                    label={`${title}取自`}
                    value={value.take?.[name]}
                    options={ours}
                    onChange={(from) => take(name, from)}
                  />
                </Part>
              );
            })}
          </Say>
        );
      }}
    </Loaded>
  );
}

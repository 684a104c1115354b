import { useEditor } from "./context";
import { CheckField, FormRow, SelectField } from "./controls";
import { lineOptions } from "./labels";
import { withObjections, withoutObjections } from "./objections";
import { type Placed, placesOf } from "./order";
import type { Line } from "./types";

type Notice = NonNullable<Line["show"]>;

/** Whether a display takes objections, and the stage that investigates them. */
export function ObjectionsInput({
  at,
  value: n,
  onChange,
}: {
  at: Placed;
  value: Notice;
  onChange: (n: Notice) => void;
}) {
  const { d, edit } = useEditor();
  if (!n.objections && (!n.for || at.within.length > 0)) {
    return null;
  }
  const stages = placesOf(d).filter((p) => p.list === at.list && p.line.ask);
  return (
    <FormRow
      lead="异议"
      hint={
        n.objections
          ? "居民扫公示上的二维码提出，或者由工作人员登记。那个环节逐条答复以后才能往下办；它紧跟在公示后面的，没有异议就跳过。"
          : "勾上以后，公示后面会加一个核查异议的环节。"
      }
    >
      <CheckField
        label="公示期间收异议"
        value={Boolean(n.objections)}
        onChange={(is) => edit((old) => (is ? withObjections : withoutObjections)(old, at.name))}
      />
      {n.objections && (
        <>
          <span>有异议的，期满后交</span>
          <SelectField
            label="核查异议的环节"
            value={n.objections}
            options={lineOptions(d, stages)}
            onChange={(objections) => onChange({ ...n, objections })}
          />
        </>
      )}
    </FormRow>
  );
}

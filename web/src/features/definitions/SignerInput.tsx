import { useEditor } from "./context";
import { FormRow, SelectField, TextField } from "./controls";
import { answersOf } from "./meaning";
import type { Editing } from "./types";

const handler = "{case.handler}";
const host = "{case.host}";

/**
 * Selects whose name is signed under a public notice. The default is the unit that handled the previous stage, or in a
 * definition of an earlier format the unit that filed the case.
 */
export function SignerInput({ value, onChange }: Editing<string | undefined>) {
  const { d } = useEditor();
  const signed = value ?? (answersOf(d).every((a) => a.means) ? handler : host);
  const isNamed = signed !== handler && signed !== host;
  return (
    <FormRow lead="落款">
      <SelectField
        label="落款单位"
        value={isNamed ? "named" : signed}
        options={[
          { value: handler, label: "前一环节的办理单位" },
          { value: host, label: "发起单位" },
          { value: "named", label: "自定义名称" },
        ]}
        onChange={(who) => onChange(who === "named" ? "" : who)}
      />
      {isNamed && <TextField label="落款" value={signed} maxLength={40} onChange={onChange} />}
    </FormRow>
  );
}

import { useEditor } from "./context";
import { CheckField, FormRow } from "./controls";
import { withResidentSupplement } from "./residentSupplement";
import type { Stage } from "./types";

/** Edits whether applicants supply missing information (补正, a supplement) themselves. */
export function ResidentSupplements({ name, stage }: { name: string; stage: Stage }) {
  const { d, edit } = useEditor();
  if (!d.public || !stage.corrects) {
    return null;
  }
  const on = stage.answers.some((a) => a.resident);
  const silent = stage.silence
    ? "居民逾期未补正的，按「到期未办」的设置处理。"
    : "居民未补正的，待办保留在本环节岗位；如需限期处理，请设置「到期未办」。";
  return (
    <FormRow lead="居民" hint={on && `补正意见将向居民显示。本环节的岗位仍可代为补正。${silent}`}>
      <CheckField
        label="居民可凭查询码自行补正"
        value={on}
        onChange={(is) => edit((old) => withResidentSupplement(old, name, Boolean(is)))}
      />
    </FormRow>
  );
}

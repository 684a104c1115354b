import { useDefinitions } from "./api";
import { useEditor } from "./context";
import { FormRow, Part, SelectField } from "./controls";
import { clerkLevel, clerkPosts, listClerks, officeOptions, replaceClerk } from "./offices";
import { postOptions } from "./WhoInput";

/** Gives all clerical steps of the street, or of a department, to one of its offices. */
export function OfficesInput() {
  const { d, edit, posts } = useEditor();
  const units = useDefinitions().data?.units ?? [];
  const clerks = listClerks(d);
  if (!clerks.some((c) => c.steps > 1)) {
    return null;
  }
  return (
    <FormRow lead="承办科室" hint="科室信息取自人员表，科室人员均可办理；科室无在岗人员时，由单位负责人办理。">
      {clerks.map(({ who, steps }, i) => {
        const level = clerkLevel(who) ?? "";
        const unit = who.units?.map((u) => u.name).join("、") || (level === "street" ? "街道" : "部门");
        const usual = postOptions(posts.filter((p) => p.role === clerkPosts[level]));
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: its role changes while it has the focus
          <Part key={i}>
            <span>{`${unit}的 ${steps} 个环节交由`}</span>
            <SelectField
              label={`${unit}的承办科室`}
              value={who.role}
              options={[...usual, ...officeOptions(d, units, who, level)]}
              onChange={(role) => edit((old) => replaceClerk(old, who, role))}
            />
          </Part>
        );
      })}
    </FormRow>
  );
}

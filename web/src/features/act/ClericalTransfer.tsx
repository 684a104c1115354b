import { Checkbox, Select } from "antd";
import { api } from "../../api/client";
import { keys } from "../../api/keys";
import type { Schemas } from "../../api/types";
import { Loaded } from "../../components/Loaded";
import type { ActInput } from "../../components/useAct";
import { useRead } from "../../components/useRead";
import { clerkRights, transferredDecisions } from "../../lib/clerks";
import { withRemark } from "../../lib/names";

type Chosen = Pick<ActInput, "target" | "name_clerk">;

interface Props {
  task: string;
  stage: string;
  value: Chosen;
  onChange: (value: Chosen) => void;
}

/**
 * Selects who receives a task with clerical work (转办). It offers to name as a clerk somebody who could not do the task
 * otherwise, and says why the others cannot receive it.
 */
export default function ClericalTransfer({ task, stage, value, onChange }: Props) {
  const query = useRead(keys.tasks(`receivers of ${task}`), () =>
    api.GET("/api/v1/tasks/{id}/receivers", { params: { path: { id: task } } }),
  );
  return (
    <Loaded query={query} rows={2}>
      {(receivers) => <Receivers of={receivers} stage={stage} value={value} onChange={onChange} />}
    </Loaded>
  );
}

export function Receivers({ of, stage, value, onChange }: Omit<Props, "task"> & { of: Schemas["Receivers"] }) {
  const able = of.items.filter((r) => r.fitness !== "unable");
  const unable = of.items.filter((r) => r.fitness === "unable");
  const chosen = able.find((r) => r.user === value.target?.user);
  const choose = (user: string) => {
    const receiver = able.find((r) => r.user === user);
    onChange({
      target: receiver && { unit: receiver.unit, user },
      name_clerk: receiver?.fitness === "nameable" || undefined,
    });
  };
  return (
    <div className="field">
      <label className="field-label" htmlFor="target">
        接收人 <span className="must">必须选择</span>
      </label>
      <Select<string>
        id="target"
        placeholder="选择同事"
        notFoundContent={able.length > 0 ? "能办理本待办的同事中没有此人" : "暂无能办理本待办的同事"}
        virtual={false}
        showSearch={{ optionFilterProp: "label" }}
        value={chosen?.user}
        options={able.map((r) => ({ value: r.user, label: withRemark(r.name, `${r.unit_name} ${r.post}`) }))}
        onChange={choose}
        style={{ width: "100%" }}
      />
      {chosen?.fitness === "nameable" && (
        <>
          <Checkbox checked={value.name_clerk} onChange={(e) => onChange({ ...value, name_clerk: e.target.checked })}>
            同时指定{chosen.name}为本办件的经办人
          </Checkbox>
          <p className="muted">
            {value.name_clerk
              ? `${clerkRights}指定后可随时在办件页终止。`
              : `不指定为经办人的，${chosen.name}无法办理本待办。`}
          </p>
        </>
      )}
      {transferredDecisions[stage] && <p>{transferredDecisions[stage]}</p>}
      <details open={able.length === 0}>
        <summary>无法接收的人员</summary>
        {unable.map((r) => (
          <p key={r.user} className="muted">
            {withRemark(r.name, r.post)}：{r.why}
          </p>
        ))}
        <p className="muted">{of.others}</p>
      </details>
    </div>
  );
}

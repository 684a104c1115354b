import { useQuery } from "@tanstack/react-query";
import { Alert, Radio } from "antd";
import { api, data } from "../../api/client";
import { errorMessage } from "../../api/errors";
import { withBase } from "../../lib/base";
import { moment } from "../../lib/dates";

interface Props {
  task: string;
  /** Whether the user has chosen the answer that merges this case into another. */
  joining: boolean;
  value: string | undefined;
  onChange: (number: string) => void;
}

/**
 * Shows earlier cases that may be about the same problem. It is only a hint until the user decides to merge (并案), and
 * then becomes the choice of the case to merge into.
 */
export default function Duplicates({ task, joining, value, onChange }: Props) {
  const found = useQuery({
    queryKey: ["duplicates", task],
    queryFn: async () =>
      (await data(api.GET("/api/v1/tasks/{id}/duplicates", { params: { path: { id: task } } }))) ?? [],
    staleTime: 0,
  });
  const all = found.data ?? [];
  if (!joining) {
    const [first, ...others] = all.filter((d) => d.likely);
    const more = others.length > 0 ? `，另有 ${others.length} 件相似办件` : "";
    return first ? <Alert type="info" showIcon title={`疑似重复办件：${first.number} ${first.title}${more}`} /> : null;
  }
  return (
    <div className="field" id="join" tabIndex={-1}>
      <p className="field-label" id="join-label">
        要并入的办件 <span className="must">必须选择</span>
      </p>
      {found.isPending && <p className="muted">正在查找…</p>}
      {found.error && <Alert type="error" showIcon title={errorMessage(found.error)} />}
      {found.isSuccess && all.length === 0 && (
        <p className="muted">
          暂无可并入的办件。目标办件须属同一社区、登记在先且尚未答复；本件为紧急件时，目标办件也须为紧急件。如本件登记在先，请在另一办件中并案。
        </p>
      )}
      <Radio.Group aria-labelledby="join-label" value={value} onChange={(e) => onChange(e.target.value)}>
        <div className="stack">
          {all.map((d) => (
            <Radio key={d.number} value={d.number}>
              {d.title}{" "}
              <span className="muted">
                {moment(d.started_at)} 登记{d.joined > 0 && `，已并入 ${d.joined} 件`}
              </span>{" "}
              <a href={withBase(`/cases/${d.number}`)} target="_blank" rel="noreferrer">
                {d.number}
              </a>
            </Radio>
          ))}
        </div>
      </Radio.Group>
    </div>
  );
}

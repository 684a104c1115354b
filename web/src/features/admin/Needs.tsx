import { Button } from "antd";
import type { PostNeed } from "./postTypes";
import "./setup.css";

export interface Vacancy {
  role: string;
  unit?: string;
}

export const isMissing = (n: PostNeed) => !n.filled && !n.later;

/** Lists posts that procedures need, the vacant ones first. With onAppoint, each vacancy has its button. */
export function Needs({ needs, onAppoint }: { needs: PostNeed[]; onAppoint?: (v: Vacancy) => void }) {
  return (
    <ul>
      {[...needs.filter(isMissing), ...needs.filter((n) => !isMissing(n))].map((n) => (
        <Need key={n.role} need={n} onAppoint={onAppoint} />
      ))}
    </ul>
  );
}

function Need({ need: n, onAppoint }: { need: PostNeed; onAppoint?: (v: Vacancy) => void }) {
  const units = n.vacant.flatMap((g) => g.units);
  const [tag, state] = n.filled
    ? ["tag-accent", "已任命"]
    : n.later
      ? ["tag-grey", "到时再任"]
      : ["tag-yellow", "空缺"];
  return (
    <li className="setup-line">
      <p>
        <strong>{n.role_name}</strong> <span className={`tag ${tag}`}>{state}</span>
      </p>
      <div>
        <p>{n.later && !n.filled ? "社区的选举委员会推选产生以后再任命" : n.text}。</p>
        <p className="muted">
          用于：{n.for.slice(0, 5).join("、")}
          {n.for.length > 5 && `等 ${n.for.length} 项`}
        </p>
        {units.length > 1 &&
          !n.later &&
          n.vacant.map((group) => (
            <details key={group.units[0]?.code}>
              <summary>
                {group.parent}：{group.units.length} 个单位空缺
              </summary>
              <p className="vacant-units">
                {group.units.map((u) =>
                  onAppoint ? (
                    <Button key={u.code} size="small" onClick={() => onAppoint({ role: n.role, unit: u.code })}>
                      {u.name}
                    </Button>
                  ) : (
                    <span key={u.code}>{u.name}</span>
                  ),
                )}
              </p>
            </details>
          ))}
      </div>
      {onAppoint && !n.filled && (
        <Button
          size="small"
          aria-label={`任命${n.role_name}`}
          onClick={() => onAppoint({ role: n.role, unit: units.length === 1 ? units[0]?.code : undefined })}
        >
          任命
        </Button>
      )}
    </li>
  );
}

import type { PostNeed } from "./postTypes";
import "./setup.css";

/** Lists vacant posts, each with where it is vacant and which procedures need it. */
export function Needs({ needs }: { needs: PostNeed[] }) {
  return (
    <ul>
      {needs.map((need) => (
        <li key={need.role} className="setup-line">
          <strong>{need.role_name}</strong>
          <div>
            <p>{need.text}。</p>
            <p className="muted">
              用于：{need.for.slice(0, 5).join("、")}
              {need.for.length > 5 && `等 ${need.for.length} 项`}
            </p>
          </div>
        </li>
      ))}
    </ul>
  );
}

import { api } from "../../api/client";
import { keys } from "../../api/keys";
import { Loaded } from "../../components/Loaded";
import { useRead } from "../../components/useRead";
import { longMoment } from "../../lib/dates";

/** Lists the latest sign-ins to the user's account, including failed attempts. */
export function SignIns() {
  const query = useRead(keys.auditLog("own"), () => api.GET("/api/v1/me/sign-ins"));
  return (
    <section className="panel panel-pad stack" aria-labelledby="sign-ins">
      <h2 id="sign-ins">最近登录记录</h2>
      <p className="muted">如非本人登录，请立即修改密码，并告知系统管理员。</p>
      <Loaded query={query} rows={4}>
        {(list) => (
          <ul>
            {list.slice(0, 10).map((d) => (
              <li key={d.seq}>
                <span className="num">{longMoment(d.at)}</span> {d.what} <span className="muted num">{d.address}</span>
              </li>
            ))}
          </ul>
        )}
      </Loaded>
    </section>
  );
}

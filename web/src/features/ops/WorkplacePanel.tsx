import { useQuery } from "@tanstack/react-query";
import { api, data } from "../../api/client";

/** Shows the monthly quota use and the failures of the WeCom (企业微信) or DingTalk (钉钉) app, if there is one. */
export function WorkplacePanel() {
  const app = useQuery({
    queryKey: ["workplace"],
    queryFn: () => data(api.GET("/api/v1/workplace")),
    refetchInterval: 30_000,
  }).data;
  return app?.title && (app.quota > 0 || app.calls > 0 || app.troubles.length > 0) ? (
    <section className="panel panel-pad stack" aria-labelledby="health-workplace">
      <h2 id="health-workplace">{app.title}</h2>
      {(app.quota > 0 || app.calls > 0) && (
        <p>
          本系统本月已调用 <span className="num">{app.calls}</span> 次
          {app.quota > 0 && `，本单位的所有应用每月共可调用 ${app.quota} 次`}。
        </p>
      )}
      {app.troubles.map((text) => (
        <p key={text}>{text}。</p>
      ))}
    </section>
  ) : null;
}

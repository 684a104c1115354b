import { useQuery } from "@tanstack/react-query";
import { Link } from "react-router";
import { api, data } from "../../api/client";

/** Leads to the service accounts that the user is responsible for, monitors or audits. Others see nothing. */
export function OwnSystems() {
  const query = useQuery({
    queryKey: ["systems"],
    queryFn: () => data(api.GET("/api/v1/service-accounts")),
    staleTime: 0,
  });
  const own = query.data?.items ?? [];
  if (own.length === 0) {
    return null;
  }
  return (
    <section className="panel panel-pad stack" aria-labelledby="systems-title">
      <h2 id="systems-title">对接系统</h2>
      <p>
        {own.map((s) => s.name).join("、")}：<Link to="/systems">令牌和订阅</Link>
      </p>
    </section>
  );
}

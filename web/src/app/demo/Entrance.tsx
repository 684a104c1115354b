import { useQuery } from "@tanstack/react-query";
import { lazy, Suspense } from "react";
import { useSearchParams } from "react-router";
import { api, data } from "../../api/client";
import { useRead } from "../../components/useRead";
import { LoginPage } from "../../features/login/LoginPage";
import { Starting } from "../Fallbacks";

const Welcome = lazy(() => import("./Welcome"));

/** The page at /login. Only a demo or a training district, whose pages have the server's band, can have another. */
export function Entrance() {
  const [search] = useSearchParams();
  const isPractice = import.meta.env.DEV || document.querySelector("body > .training");
  return isPractice && !search.has("password") ? <PracticeEntrance /> : <LoginPage />;
}

/**
 * Welcomes a visitor to the fictional district, which alone lists its accounts. One that is connected to an identity
 * provider or a workplace app keeps the login page, on which these are tried.
 */
function PracticeEntrance() {
  const sso = useRead(["sso"], () => api.GET("/api/v1/sso"));
  const accounts = useQuery({
    queryKey: ["demo-accounts"],
    queryFn: () => data(api.GET("/api/v1/demo/accounts")),
    refetchInterval: ({ state }) => (state.data?.some((a) => a.busy) ? 2000 : false),
    retry: false,
  });

  if (!accounts.isFetched || !sso.isFetched) {
    return <Starting />;
  }
  if (!accounts.data || sso.data?.on || sso.data?.workplace) {
    return <LoginPage />;
  }
  return (
    <Suspense fallback={<Starting />}>
      <Welcome accounts={accounts.data} />
    </Suspense>
  );
}

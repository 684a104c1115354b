import { lazy, Suspense, useEffect, useState } from "react";
import { Navigate, Outlet, useLocation, useNavigate } from "react-router";
import { onSessionLost } from "../api/client";
import { ApiError } from "../api/errors";
import { Failure } from "../components/Loaded";
import { Starting } from "./Fallbacks";
import { useLive } from "./live";
import { ReauthPrompt } from "./ReauthPrompt";
import { expired, MeContext, useMeQuery, useOtherTabs } from "./session";

const AccountSetupPage = lazy(() => import("../features/account/AccountSetupPage"));

/** The route guard: redirects to the login page without a session, and subscribes to live updates with one. */
export function SignedIn() {
  const me = useMeQuery();
  const location = useLocation();
  const navigate = useNavigate();
  const here = location.pathname + location.search;

  const state = me.data && expired; // without a session, none has expired
  useEffect(
    () => onSessionLost(() => navigate(`/login?next=${encodeURIComponent(here)}`, { state, replace: !state })),
    [navigate, here, state],
  );
  const person = useOtherTabs();
  useLive(Boolean(me.data && !me.data.first));

  const [isPhrasePostponed, setPhrasePostponed] = useState(false);
  const step = me.data?.first ?? (me.data?.needs_phrase && !isPhrasePostponed ? "phrase" : undefined);
  if (step) {
    return (
      <Suspense fallback={<Starting />}>
        <AccountSetupPage
          key={step}
          what={step}
          onDone={() => me.refetch()}
          onPostpone={() => setPhrasePostponed(true)}
        />
        <ReauthPrompt />
      </Suspense>
    );
  }
  if (me.data) {
    return (
      <MeContext.Provider key={`${person} ${me.data.user.id}`} value={me.data}>
        <Outlet />
        <ReauthPrompt />
      </MeContext.Provider>
    );
  }
  if (me.error instanceof ApiError && me.error.status === 401) {
    return <Navigate to={`/login?next=${encodeURIComponent(here)}`} replace />;
  }
  if (me.error) {
    return <Failure error={me.error} onRetry={() => me.refetch()} />;
  }
  return <Starting />;
}

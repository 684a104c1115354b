import { lazy, Suspense } from "react";
import { createBrowserRouter, Navigate, type RouteObject } from "react-router";
import { Entrance } from "./demo/Entrance";
import { base, enterBase } from "../lib/base";
import { CrashPage, NotFoundPage, Starting } from "./Fallbacks";
import { features } from "./features";
import { Home } from "./Home";
import { SignedIn } from "./SignedIn";

// The menu, search and inbox are loaded only after sign-in, to keep the login page small.
const Shell = lazy(async () => ({ default: (await import("./Shell")).Shell }));

const routes: RouteObject[] = [
  {
    errorElement: <CrashPage />,
    HydrateFallback: Starting,
    children: [
      { path: "/login", Component: Entrance },
      { path: "/start", lazy: () => import("../features/login/StartPage") },
      { path: "/login/sso", lazy: () => import("../features/login/SSOPage") },
      { path: "/login/workplace", lazy: () => import("../features/login/WorkplacePage") },
      { path: "/handbook/:page?", lazy: () => import("../features/handbook/HandbookPage") },
      {
        element: <SignedIn />,
        children: [
          { path: "/cases/:number/print", lazy: () => import("../features/print/PrintPage") },
          { path: "/cases/:number/slip", lazy: () => import("../features/print/SlipPage") },
          { path: "/print/documents", lazy: () => import("../features/print/DocumentsPage") },
          { path: "/print/notice-list", lazy: () => import("../features/print/NoticeListPage") },
          ...features.flatMap((f) => f.printRoutes ?? []),
          {
            element: (
              <Suspense fallback={<Starting />}>
                <Shell />
              </Suspense>
            ),
            errorElement: <CrashPage />,
            children: [
              { index: true, Component: Home },
              { path: "/overview", lazy: () => import("../features/overview/OverviewPage") },
              { path: "/desk", lazy: () => import("../features/desk/DeskPage") },
              { path: "/launch", lazy: () => import("../features/launch/LaunchPage") },
              { path: "/launch/:kind", lazy: () => import("../features/launch/FormPage") },
              { path: "/cases", lazy: () => import("../features/cases/CasesPage") },
              { path: "/cases/:number", lazy: () => import("../features/case/CasePage") },
              ...features.flatMap((f) => f.routes),
              { path: "/lists", lazy: () => import("../features/lists/ListsPage") },
              { path: "/notices", lazy: () => import("../features/notices/NoticesPage") },
              { path: "/notices/:id", lazy: () => import("../features/notices/NoticePage") },
              { path: "/delegations", lazy: () => import("../features/delegations/DelegationsPage") },
              { path: "/feedback", lazy: () => import("../features/feedback/FeedbackPage") },
              { path: "/systems", lazy: () => import("../features/systems/SystemsPage") },
              { path: "/ops/health", lazy: () => import("../features/ops/HealthPage") },
              { path: "/ops/batches/:id", lazy: () => import("../features/ops/OpsPage") },
              { path: "/deadlines", element: <Navigate to="/cases?open=true" replace /> },
              { path: "/reports", element: <Navigate to="/overview" replace /> },
              { path: "/burden", lazy: () => import("../features/burden/BurdenPage") },
              { path: "/registers", lazy: () => import("../features/registers/RegistersPage") },
              { path: "/payments", lazy: () => import("../features/payments/PaymentsPage") },
              { path: "/indicators", lazy: () => import("../features/indicators/IndicatorsPage") },
              { path: "/indicators/:district/edit", lazy: () => import("../features/indicators/EditPage") },
              { path: "/ops/:id?", lazy: () => import("../features/ops/OpsPage") },
              { path: "/account/notify", lazy: () => import("../features/inbox/NotifyPage") },
              { path: "/account", lazy: () => import("../features/account/AccountPage") },
              { path: "/definitions", lazy: () => import("../features/definitions/DefinitionsPage") },
              { path: "/definitions/:kind", lazy: () => import("../features/definitions/DefinitionPage") },
              { path: "/standards/:kind", lazy: () => import("../features/definitions/StandardPage") },
              { path: "/admin", element: <Navigate to="/admin/users" replace /> },
              { path: "/admin/:section", lazy: () => import("../features/admin/AdminPage") },
              { path: "*", element: <NotFoundPage /> },
            ],
          },
        ],
      },
    ],
  },
];

enterBase();

export const router = createBrowserRouter(routes, { basename: base || "/" });

import { QueryClientProvider } from "@tanstack/react-query";
import { createRoot } from "react-dom/client";
import { BrowserRouter, matchPath, Route, Routes } from "react-router";
import { trackUserActivity } from "../../api/activity";
import { caseQuery } from "../../components/useCase";
import { LoginPage } from "../../features/login/LoginPage";
import { Component as SSOPage } from "../../features/login/SSOPage";
import { Component as WorkplacePage } from "../../features/login/WorkplacePage";
import { base, enterBase } from "../../lib/base";
import { isFramed } from "../../lib/frame";
import "../app.css";
import { queryClient } from "../queryClient";
import { SignedIn } from "../SignedIn";
import { Messages } from "./antd/feedback";
import { isPhone, openConsole, ToConsole } from "./InConsole";
import { TaskPage } from "./TaskPage";
import "./task.css";

function draw(root: HTMLElement) {
  createRoot(root).render(
    <QueryClientProvider client={queryClient}>
      <BrowserRouter basename={base || "/"}>
        <Routes>
          <Route path="/login" Component={LoginPage} />
          <Route path="/login/sso" Component={SSOPage} />
          <Route path="/login/workplace" Component={WorkplacePage} />
          <Route element={<SignedIn />}>
            <Route path="/cases/:number" Component={TaskPage} />
          </Route>
          <Route path="*" Component={ToConsole} />
        </Routes>
      </BrowserRouter>
      <Messages />
    </QueryClientProvider>,
  );
}

enterBase();
trackUserActivity(window);
const root = document.getElementById("root");
const number = matchPath(`${base}/cases/:number`, window.location.pathname)?.params.number;
if (isFramed() || (number && !isPhone())) {
  openConsole();
} else if (root) {
  if (number) {
    void queryClient.prefetchQuery(caseQuery(number)); // together with the session, not a round trip after it
  }
  draw(root);
}

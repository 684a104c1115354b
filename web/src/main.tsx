import "antd/dist/antd.css"; // before our own styles, which change some of it
import { QueryClientProvider } from "@tanstack/react-query";
import { App as AntApp, ConfigProvider } from "antd";
import zhCN from "antd/locale/zh_CN";
import dayjs from "dayjs";
import "dayjs/locale/zh-cn";
import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { RouterProvider } from "react-router";
import { trackUserActivity } from "./api/activity";
import "./app/app.css";
import "./app/lists.css";
import { FrameBlockedPage } from "./app/FrameBlockedPage";
import { queryClient } from "./app/queryClient";
import { router } from "./app/router";
import { theme } from "./app/theme";
import { EmptyState } from "./components/Loaded";
import { isFramed, keepsSession } from "./lib/frame";
import { keepTabFromChoosing } from "./lib/pickerTab";

dayjs.locale("zh-cn");
trackUserActivity(window);
keepTabFromChoosing(document);

/** Switches on a style sheet that the first paint has not waited for (vite.config.ts). */
function styled(link: HTMLLinkElement) {
  link.media = "all";
  return link.sheet ?? new Promise((loaded) => link.addEventListener("load", loaded));
}

function draw(root: HTMLElement) {
  const blocked = isFramed() && !keepsSession();
  createRoot(root).render(
    <StrictMode>
      <ConfigProvider
        locale={zhCN}
        theme={theme}
        renderEmpty={() => <EmptyState title="暂无内容" />}
        button={{ autoInsertSpace: false }}
        wave={{ disabled: !theme.token?.motion }}
      >
        <AntApp notification={{ placement: "bottomRight" }} message={{ maxCount: 3 }}>
          <QueryClientProvider client={queryClient}>
            {blocked ? <FrameBlockedPage /> : <RouterProvider router={router} />}
          </QueryClientProvider>
        </AntApp>
      </ConfigProvider>
    </StrictMode>,
  );
}

const root = document.getElementById("root");
if (root) {
  void Promise.all([...document.querySelectorAll<HTMLLinkElement>("link[data-later]")].map(styled)).then(() =>
    draw(root),
  );
}

import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { Frame } from "../Frame";
import "../resident.css";
import "./report.css";
import { ReportPage } from "./ReportPage";

// 我要报事 is a program of its own, as the vote is, and keeps to what Chromium 78 knows.
const root = document.getElementById("root");
if (root) {
  createRoot(root).render(
    <StrictMode>
      <Frame name="共治 · 办事">
        <ReportPage />
      </Frame>
    </StrictMode>,
  );
}

import { PrinterOutlined } from "@ant-design/icons";
import { Alert, Button, Checkbox } from "antd";
import { type ReactNode, useEffect } from "react";
import { Link } from "react-router";
import { useDocumentPage, useDocuments } from "./api";
import type { DocumentChoice } from "./choice";
import { DownloadButton } from "./DocumentButtons";
import { DocumentView } from "./DocumentView";
import { isWordOnly } from "../../lib/printing";
import { Loaded } from "../Loaded";
import { useFilters } from "../useFilters";
import "../print.css";

interface Props extends DocumentChoice {
  /** Replaces the link back to the case. */
  back?: ReactNode;
  /** Shown above the documents, and not printed. */
  children?: ReactNode;
}

/** Documents as they are printed, with the buttons to print and download them. */
export function Documents({ kind, cases, id, filter, back, children }: Props) {
  const [search, set] = useFilters();
  const current = search.has("current");
  const offersDeadlines = kind === "approval";
  const withDeadlines = offersDeadlines && search.has("deadlines");
  const choice = { kind, cases, id, current, filter: withDeadlines ? ["deadlines=true"] : filter };
  const page = useDocumentPage(choice);
  const changed = useDocuments(cases).data?.some((d) => d.kind === kind && (!id || d.id === id) && d.newer_template);
  const ready = page.data !== undefined;
  const wordOnly = isWordOnly(page.data);
  const atOnce = search.has("print");
  useEffect(() => {
    if (ready && atOnce) {
      set({ print: undefined });
      if (!wordOnly) {
        void document.fonts.ready.then(() => window.print());
      }
    }
  }, [ready, atOnce, wordOnly, set]);
  const [only, second] = cases;
  return (
    <div className="print-page">
      <div className="print-bar">
        {back ??
          (only && !second ? (
            <Link to={`/cases/${encodeURIComponent(only)}?tab=documents`}>返回办件</Link>
          ) : (
            <Button type="link" onClick={() => window.history.back()}>
              返回
            </Button>
          ))}
        <span className="document-buttons">
          {offersDeadlines && (
            <Checkbox checked={withDeadlines} onChange={(e) => set({ deadlines: e.target.checked ? "1" : undefined })}>
              附期限表
            </Checkbox>
          )}
          <DownloadButton {...choice} />
          {!wordOnly && (
            <Button
              type="primary"
              icon={<PrinterOutlined aria-hidden />}
              disabled={!ready}
              onClick={() => window.print()}
            >
              打印
            </Button>
          )}
        </span>
      </div>
      {changed && (
        <Alert
          className="document-note"
          type="info"
          title={
            current ? "本文书已按现行模板重新排版，内容和日期不变。" : "本区模板已更新，本文书仍按成文时的模板排版。"
          }
          action={
            <Button size="small" onClick={() => set({ current: current ? undefined : "1" })}>
              {current ? "使用原模板" : "使用现行模板"}
            </Button>
          }
        />
      )}
      {children && <div className="document-note">{children}</div>}
      {page.isPending && <p className="muted">正在生成，份数较多时用时较长，请稍候。</p>}
      <main>
        <Loaded query={page} rows={12}>
          {(html) => <DocumentView html={html} />}
        </Loaded>
      </main>
    </div>
  );
}

import { PrinterOutlined } from "@ant-design/icons";
import { useMutation, useQuery } from "@tanstack/react-query";
import { Alert, App, Button } from "antd";
import { Link, useLocation } from "react-router";
import { api, data } from "../../api/client";
import { errorMessage } from "../../api/errors";
import type { components } from "../../api/schema";
import { saveDownload } from "../../components/documents/api";
import { DocumentView } from "../../components/documents/DocumentView";
import { Loaded } from "../../components/Loaded";
import { printQueryOptions } from "../../components/usePages";
import { isWordOnly } from "../../lib/printing";
import { numbersOfFragment } from "../cases/ticked";
import "../../components/print.css";

/** The print page of the 公示名单 of the cases that the URL's fragment names. */
export function Component() {
  const { message } = App.useApp();
  const body = { cases: numbersOfFragment(useLocation().hash) };
  const list = useQuery({
    ...printQueryOptions,
    queryKey: ["notice-list", body.cases],
    queryFn: () => data(api.POST("/api/v1/documents/notice-list", { body })),
  });
  const download = useMutation({
    mutationFn: async () => {
      const answer = await api.POST("/api/v1/documents/notice-list.docx", { body, parseAs: "blob" });
      saveDownload(answer);
    },
    onError: (error) => message.warning(errorMessage(error), 8),
  });
  const html = list.data?.html;
  return (
    <div className="print-page">
      <div className="print-bar">
        <Link to="/cases">办件列表</Link>
        <span className="document-buttons">
          <Button disabled={!html} loading={download.isPending} onClick={() => download.mutate()}>
            下载 Word 文件
          </Button>
          {!isWordOnly(html) && (
            <Button
              type="primary"
              icon={<PrinterOutlined aria-hidden />}
              disabled={!html}
              onClick={() => window.print()}
            >
              打印
            </Button>
          )}
        </span>
      </div>
      <main>
        <Loaded query={list} rows={12}>
          {(loaded) => (
            <>
              <LeftOutNote cases={loaded.left_out} />
              {loaded.html && <DocumentView html={loaded.html} />}
            </>
          )}
        </Loaded>
      </main>
    </div>
  );
}

/** Names the cases that are not on the poster. It is not printed. */
export function LeftOutNote({ cases }: { cases: components["schemas"]["LeftOut"][] }) {
  if (cases.length === 0) {
    return null;
  }
  return (
    <Alert
      className="document-note"
      type="warning"
      title={`以下 ${cases.length} 件未列入名单（本提示不打印）`}
      description={cases.map((c) => (
        <div key={c.case}>
          {c.case} {c.title}：{c.reason}
        </div>
      ))}
    />
  );
}

import { Button } from "antd";
import { useParams } from "react-router";
import { isFilled } from "../../app/Slot";
import { AddressWarning } from "../../components/AddressWarning";
import { DocumentView } from "../../components/documents/DocumentView";
import { Loaded } from "../../components/Loaded";
import { Trail } from "../../components/PageHead";
import { withBase } from "../../lib/base";
import { isWordOnly } from "../../lib/printing";
import { useNotice, useNoticePage } from "./api";
import { NoticeLinks } from "./NoticeLinks";
import { NoticePoster } from "./NoticePoster";
import { NoticeState } from "./NoticeState";
import "../../components/notice.css";

/** The page of one public notice, laid out as it is printed. */
export function Component() {
  const { id = "" } = useParams();
  const query = useNotice(id);
  const poster = query.data !== undefined && isFilled("noticeFigures", { notice: query.data });
  const page = useNoticePage(id, query.data !== undefined && !poster);
  const wordOnly = isWordOnly(page.data);
  return (
    <div className="page notice-page">
      <div className="page-head">
        <p className="muted grow">
          <Trail links={{ "/notices": "公告" }} here={query.data?.title ?? "公告详情"} />
        </p>
        {query.data && (
          <>
            <Button href={withBase(`/api/v1/notices/${encodeURIComponent(id)}/docx`)} download>
              下载 Word 文件
            </Button>
            {!wordOnly && <Button onClick={() => window.print()}>打印公告</Button>}
          </>
        )}
      </div>
      <Loaded query={query} rows={8}>
        {(notice) => (
          <>
            <div className="panel panel-pad stack notice-about">
              <NoticeState notice={notice} />
              <AddressWarning address={notice.public_link} />
              <p className="row">
                <NoticeLinks notice={notice} />
              </p>
            </div>
            {poster ? (
              <NoticePoster notice={notice} />
            ) : (
              <Loaded query={page} rows={8}>
                {(html) => <DocumentView html={html} />}
              </Loaded>
            )}
          </>
        )}
      </Loaded>
    </div>
  );
}

import { PrinterOutlined } from "@ant-design/icons";
import { useMutation } from "@tanstack/react-query";
import { Alert, Button } from "antd";
import { Link, useParams } from "react-router";
import { api, data } from "../../api/client";
import { errorMessage } from "../../api/errors";
import type { CaseDetail } from "../../api/types";
import { useIdempotencyKey } from "../../api/useIdempotencyKey";
import { Loaded } from "../../components/Loaded";
import { Qr } from "../../components/Qr";
import { useCase } from "../../components/useCase";
import { fullUrl } from "../../lib/base";
import { longMoment } from "../../lib/dates";
import { grouped, linkOf } from "../../resident/report/code";
import "../../components/print.css";
import "./slip.css";

/** Prints the slip (查询单) whose code lets a resident follow a case that a clerk has filed for them. */
export function Component() {
  const { number = "" } = useParams();
  return (
    <Loaded query={useCase(number)} rows={8}>
      {(detail) => <Slip key={number} detail={detail} />}
    </Loaded>
  );
}

function Slip({ detail: { case: c } }: { detail: CaseDetail }) {
  const { header } = useIdempotencyKey();
  const issue = useMutation({
    mutationFn: () =>
      data(
        api.POST("/api/v1/cases/{number}/slip", { params: { path: { number: c.number }, header: header(c.number) } }),
      ),
  });
  const slip = issue.data;
  return (
    <div className="print-page">
      <div className="print-bar">
        <Link to={`/cases/${encodeURIComponent(c.number)}`}>返回办件</Link>
        {slip && (
          <Button type="primary" icon={<PrinterOutlined aria-hidden />} onClick={() => window.print()}>
            打印
          </Button>
        )}
      </div>
      <main className="sheet slip">
        <h1>{c.kind_name}查询单</h1>
        <p>{c.title}</p>
        <p>
          办件编号：{c.number}
          <br />
          登记：{c.unit_name}，{longMoment(c.started_at)}
        </p>
        {slip ? (
          <>
            <p>查询码</p>
            <p className="slip-code">{grouped(slip.code)}</p>
            <Qr className="slip-qr" text={linkOf(slip.code)} label="进展查询二维码" />
            <p>
              请用手机扫描上方二维码，或打开 {fullUrl("/bs")} 输入查询码，即可查看进展、补交材料、获取结果。
              {slip.texted ? "办理结果将以短信发送至您的手机。" : "办理进展不另发短信通知。"}
            </p>
            <p>
              如不便使用手机，请持本单到{c.unit_name}
              咨询。任何人持本单均可代您办理，请妥善保管；如有遗失，请前来补打，原单随即作废。
            </p>
            <p className="slip-notice">您的个人信息：{slip.notice.text}</p>
          </>
        ) : (
          <div className="stack">
            <p>查询码仅显示一次，请当场打印或抄写后交给居民本人。重新生成后，原查询单作废。</p>
            {issue.error && <Alert type="warning" showIcon title={errorMessage(issue.error)} />}
            <Button type="primary" size="large" loading={issue.isPending} onClick={() => issue.mutate()}>
              生成查询单
            </Button>
          </div>
        )}
      </main>
    </div>
  );
}

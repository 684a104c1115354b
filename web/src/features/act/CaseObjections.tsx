import { useQuery, useQueryClient } from "@tanstack/react-query";
import { Alert } from "antd";
import { lazy, Suspense, useState } from "react";
import { api, data } from "../../api/client";
import { errorMessage } from "../../api/errors";
import { keys } from "../../api/keys";
import type { components } from "../../api/schema";
import type { CaseDetail } from "../../api/types";
import { useIdempotencyKey } from "../../api/useIdempotencyKey";
import { type ObjectionInput, type ObjectionItem, ObjectionList } from "../../components/ObjectionList";
import { grouped, linkOf } from "../../resident/report/code";

// Few tasks show a QR code, and the page that a message opens has a budget of bytes.
const Qr = lazy(() => import("../../components/Qr").then((module) => ({ default: module.Qr })));

interface Place {
  inTask?: boolean;
  /** The task's stage is done again: its holder reads the objections that were upheld. */
  repeated?: boolean;
}

/**
 * Shows the objections to the public notices of a procedure that a district has designed itself. It appears on the case
 * page and in the task that replies to them.
 */
export function CaseObjections({ detail, ...place }: Place & { detail: CaseDetail }) {
  const { number, closed_at } = detail.case;
  return lastObjectionDay(detail) ? <Objections number={number} isClosed={Boolean(closed_at)} {...place} /> : null;
}

/** The last day for objections to the latest notice that takes any. Undefined if there is none, or a feature takes them. */
export function lastObjectionDay({ procedure, notices }: CaseDetail): string | undefined {
  return procedure.board ? undefined : notices.filter((n) => n.objections && n.public_page).at(-1)?.objections;
}

/** The objections to the notices of a case. */
export function useObjections(number: string, enabled = true) {
  return useQuery({
    queryKey: keys.case(number, "objections"),
    enabled,
    queryFn: () => data(api.GET("/api/v1/cases/{number}/objections", { params: { path: { number } } })),
  });
}

function itemOf(o: components["schemas"]["CaseObjection"]): ObjectionItem {
  const way = o.taken_by ? `${o.taken_by}登记` : "网上提出";
  return {
    ...o,
    id: String(o.no),
    who: [`第 ${o.no} 条`, o.who, o.phone].filter(Boolean).join(" · "),
    line: way,
    text: [o.text, o.withheld && `（${o.withheld}）`].filter(Boolean).join("\n"),
  };
}

function Objections({ number, isClosed, inTask, repeated }: Place & { number: string; isClosed: boolean }) {
  const client = useQueryClient();
  const key = useIdempotencyKey();
  const [code, setCode] = useState<string>();
  const path = { number };
  const query = useObjections(number);
  if (!query.data) {
    return query.error && <Alert type="warning" showIcon title={`异议加载失败：${errorMessage(query.error)}`} />;
  }
  const { notice = "", may_reply } = query.data;
  const items = (query.data.items ?? []).filter((o) => !inTask || may_reply || (repeated && o.upheld));
  if (items.length === 0 && (inTask || !notice)) {
    return null;
  }
  const done = () => {
    key.answered();
    return client.invalidateQueries({ queryKey: keys.case(number) });
  };
  const add = async ({ who, line: phone, text }: ObjectionInput) => {
    const body = { notice, who, phone, text };
    const receipt = await data(
      api.POST("/api/v1/cases/{number}/objections", { params: { path, header: key.header(body) }, body }),
    );
    setCode(receipt.code);
    await done();
  };
  const answer = async (id: string, reply: { answer: string; upheld: boolean }, others?: boolean) => {
    const body = { ...reply, nos: others ? items.filter((o) => !o.answered).map((o) => o.no) : [Number(id)] };
    await api.POST("/api/v1/cases/{number}/objections/replies", { params: { path, header: key.header(body) }, body });
    await done();
  };
  const upheld = items.filter((o) => o.upheld).map((o) => o.no);
  return (
    <>
      {inTask && may_reply && upheld.length > 0 && (
        <Alert
          type="warning"
          showIcon
          title={`第 ${upheld.join("、")} 条异议成立。请先更正公示内容，更正前请勿按原内容继续办理。`}
        />
      )}
      {code && (
        <Alert
          type="success"
          closable={{ onClose: () => setCode(undefined) }}
          title={`异议已登记。查询码：${grouped(code)}`}
          description={
            <>
              <p>请提示异议人抄写查询码或扫描二维码，以便查看答复。查询码仅显示一次，请勿提供给他人。</p>
              <div style={{ width: 140 }}>
                <Suspense>
                  <Qr text={linkOf(code)} label="答复查询二维码" />
                </Suspense>
              </div>
            </>
          }
        />
      )}
      <ObjectionList
        id={inTask ? "task" : "case"}
        title="异议"
        empty="暂无异议"
        hint="居民可扫描公示上的二维码提出异议；当面、来电、来信提出的，请在此登记。"
        whoExample="不愿留名时填写“匿名”"
        lineLabel="电话（选填）"
        example=""
        lineLength={40}
        results={["异议成立", "异议不成立"]}
        waiting="公示期满后，由核查人员答复。"
        answerHint="异议人可查看此答复，请勿涉及被公示人的隐私。"
        several
        items={items.map((o) => ({ ...itemOf(o), isMoot: isClosed }))}
        may={may_reply}
        mayAdd={Boolean(notice) && !inTask}
        add={add}
        answer={answer}
      />
    </>
  );
}

import { useMutation } from "@tanstack/react-query";
import { Alert, Button } from "antd";
import { useState } from "react";
import { api, data } from "../../api/client";
import { errorMessage } from "../../api/errors";
import type { components } from "../../api/schema";
import { multipart } from "../../api/upload";
import { DownloadLink } from "../../components/Downloads";
import { useRead } from "../../components/useRead";

type S = components["schemas"];

const xlsx = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";
const departmentsPerStep = 20;

/** Reads the whole directory in steps, and has the server match it with units and accounts. */
async function readDirectory(onProgress: (text: string) => void): Promise<S["DirectoryTable"]> {
  const members: S["WorkplaceMember"][] = [];
  const waiting: S["WorkplaceDepartment"][] = [];
  const seen = new Set<number>();
  do {
    const pending = waiting.splice(0, departmentsPerStep);
    const part = await data(api.POST("/api/v1/workplace/directory", { body: { pending } }));
    members.push(...part.members);
    for (const department of part.pending.filter((d) => !seen.has(d.id))) {
      seen.add(department.id);
      waiting.push(department);
    }
    onProgress(`已读取 ${seen.size - waiting.length} 个部门，剩余 ${waiting.length} 个…`);
  } while (waiting.length > 0);
  const file = new File([JSON.stringify(members)], "members.json");
  return data(api.POST("/api/v1/workplace/staff", multipart({ file })));
}

/** Turns the company directory of WeCom (企业微信) or DingTalk (钉钉) into a staff table for the import's preview. */
export function DirectoryImport({ onTable }: { onTable: (file?: File) => void }) {
  const title = useRead(["workplace"], () => api.GET("/api/v1/workplace")).data?.title;
  const [progress, setProgress] = useState("");
  const name = `${title}通讯录.xlsx`;
  const reading = useMutation({
    mutationFn: () => readDirectory(setProgress),
    onMutate: () => {
      setProgress("");
      onTable();
    },
    onSuccess: ({ table }) => table && onTable(new File([Uint8Array.from(atob(table), (c) => c.charCodeAt(0))], name)),
  });
  if (!title) {
    return null;
  }
  const read = reading.data;
  return (
    <div className="stack">
      <div className="row">
        <Button loading={reading.isPending} onClick={() => reading.mutate()}>
          从{title}读取通讯录
        </Button>
        <span className="muted" role="status">
          {reading.isPending ? progress : "本操作不停用账号，也不修改已有账号的岗位。"}
        </span>
      </div>
      {reading.error && <Alert type="warning" showIcon title={errorMessage(reading.error)} />}
      {read && (
        <>
          <p>
            通讯录共 {read.people} 人，{read.rows} 人已列入人员表
            {read.closed > 0 && `，${read.closed} 人已停用或已退出`}。
            {read.people > 0 && read.phones === 0 && `${title}未提供手机号；如需发送短信，请另行填写。`}
          </p>
          <Notes title="请核对" of={read.check} />
          <Notes title="未列入人员表" of={read.left} />
          <Notes title="可能已离职，账号不会自动停用" of={read.missing} />
          <div className="row">
            <Download content={read.table} name={name} label="下载人员表" />
            <Download
              content={read.rest}
              name={`${title}通讯录（没有列入）.xlsx`}
              label="下载未列入的人员名单，补全后导入"
            />
          </div>
        </>
      )}
    </div>
  );
}

function Download({ content, name, label }: { content: string | undefined; name: string; label: string }) {
  return content ? (
    <DownloadLink download={name} href={`data:${xlsx};base64,${content}`}>
      {label}
    </DownloadLink>
  ) : null;
}

function Notes({ title, of }: { title: string; of: S["DirectoryNote"][] }) {
  return (
    of.length > 0 && (
      <details open={of.length <= 10}>
        <summary>
          {title}：{of.length} 人
        </summary>
        <ul style={{ overflowWrap: "anywhere" }}>
          {of.map((n) => (
            <li key={n.account}>
              <strong>{n.name}</strong> <span className="num muted">{n.account}</span> {n.why}
            </li>
          ))}
        </ul>
      </details>
    )
  );
}

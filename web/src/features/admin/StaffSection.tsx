import { useMutation, useQueryClient } from "@tanstack/react-query";
import { Alert, Button } from "antd";
import { useState } from "react";
import { Link } from "react-router";
import { api, data } from "../../api/client";
import { errorMessage } from "../../api/errors";
import type { StaffReport } from "../../api/types";
import { multipart } from "../../api/upload";
import { DownloadLink } from "../../components/Downloads";
import { type CheckedFile, FileImport } from "../../components/FileImport";
import type { Answers } from "../../components/Questions";
import { withBase } from "../../lib/base";
import { shortDay } from "../../lib/dates";
import { appointments } from "../../lib/posts";
import { onSingleTap } from "../../lib/taps";
import { ContactNotes } from "./StaffContacts";
import { Departures, endable, endingFields } from "./Departures";
import { DirectoryImport } from "./DirectoryImport";
import { StaffPreview, Vacancies } from "./StaffPreview";

function send(
  path: "/api/v1/staff" | "/api/v1/staff/check",
  file: File,
  answers: Answers,
  fields: Record<string, string> = {},
) {
  return data(api.POST(path, multipart({ file, answers: JSON.stringify(answers), ...fields })));
}

function sum({ units, people, added, contacts, placed, renamed }: StaffReport): string {
  const reached = contacts.filter((c) => Object.values(c.after).some(Boolean)).length;
  const parts = [
    units.length + people.length > 0 &&
      `${units.length} 个单位、${people.filter((p) => p.new).length} 个账号、${added} 个岗位`,
    reached > 0 && `${reached} 人的联系方式`,
    placed && `${placed} 个已有岗位的科室和上级`,
    renamed && `${renamed.length} 处姓名更正`,
  ];
  return parts.filter(Boolean).join("，");
}

/** Imports units, people and posts from one table, after a preview. */
export function StaffSection() {
  const [done, setDone] = useState<StaffReport>();
  return (
    <div className="admin-pad stack">
      {done ? (
        <Imported report={done} onClose={() => setDone(undefined)} />
      ) : (
        <FileImport
          title="通过表格导入单位、人员和岗位"
          hint="人员变动后可导入新表，系统将列出离任和调动人员。"
          label="人员表文件"
          tables={<DownloadLink href={withBase("/api/v1/staff/table")}>下载空表</DownloadLink>}
          source={(choose) => <DirectoryImport onTable={choose} />}
          check={(file, answers) => send("/api/v1/staff/check", file, answers)}
        >
          {(brought) => <Rehearsal {...brought} onImported={setDone} />}
        </FileImport>
      )}
    </div>
  );
}

function Rehearsal({
  file,
  answers,
  report,
  onDone,
  onImported,
}: CheckedFile<StaffReport> & { onImported: (r: StaffReport) => void }) {
  const client = useQueryClient();
  const [ticked, setTicked] = useState<{ fingerprint: string; ids: string[] }>();
  const { fingerprint } = report;
  const ends = ticked?.fingerprint === fingerprint ? ticked.ids : []; // ticks hold only for the report that was read
  const recheck = useMutation({
    mutationFn: (ids: string[]) => send("/api/v1/staff/check", file, answers, endingFields(report, ids)),
    scope: { id: "staff-vacancies" }, // one request at a time
  });
  const vacancies = ends.length > 0 ? (recheck.data?.vacancies ?? report.vacancies) : report.vacancies;
  const tick = (ids: string[]) => {
    setTicked({ fingerprint, ids });
    recheck.mutate(ids);
  };
  const store = useMutation({
    mutationFn: () => send("/api/v1/staff", file, answers, { fingerprint, ...endingFields(report, ends) }),
    onSuccess: (done) => {
      onImported({ ...done, departures: done.departures?.filter((d) => ends.includes(d.id)) });
      return client.invalidateQueries();
    },
  });
  if (report.bad.length > 0) {
    return <p>表中有错误行，暂无法导入。请在上表中更正或取消勾选错误行。</p>;
  }
  const none = sum(report) === "";
  const failure = store.error ?? recheck.error;
  return (
    <>
      <h3>{none ? `表中内容均已存在${report.departures?.length ? "" : "，无需导入"}。` : `将增加 ${sum(report)}。`}</h3>
      {report.same > 0 && <p className="muted">{report.same} 个岗位已存在，任期不变。</p>}
      {report.renamed && <p>更正姓名：{report.renamed.join("；")}。账号和密码不变。</p>}
      <Waiting report={report} />
      <ContactNotes contacts={report.contacts} />
      <Departures report={report} ends={ends} onEnds={tick} />
      {failure && <Alert type="warning" showIcon title={errorMessage(failure)} />}
      <div className="row">
        <Button
          type="primary"
          disabled={none && ends.length === 0}
          loading={store.isPending}
          onClick={onSingleTap(() => store.mutate())}
        >
          确认导入
        </Button>
        <Button onClick={onDone}>取消导入</Button>
      </div>
      <StaffPreview report={{ ...report, vacancies }} people={<People of={report.people} />} />
    </>
  );
}

/** The appointments of a table that need a second person. */
function Waiting({ report }: { report: StaffReport }) {
  return report.waiting?.length ? (
    <Alert
      type="info"
      showIcon
      title={`以下岗位须由审计或运行监控人员在「待复核的事项」中同意后生效：${report.waiting.join("；")}。`}
    />
  ) : null;
}

function Imported({ report, onClose }: { report: StaffReport; onClose: () => void }) {
  const fresh = report.people.filter((p) => p.password);
  const ended = endable(report).length;
  const slips = fresh.map((p) => `${p.posts[0]?.unit_name} ${p.name}　账号 ${p.user}　初始密码 ${p.password}`);
  return (
    <>
      <Alert
        type="success"
        showIcon
        title={`${sum(report) && `已导入 ${sum(report)}。`}${ended > 0 ? `已免去 ${ended} 个岗位。` : ""}`}
        description={fresh.length > 0 && "初始密码仅显示一次，请下载后分别交给本人。首次登录时必须修改。"}
      />
      {report.unhanded?.map((text) => (
        <Alert key={text} type="warning" showIcon title={text} />
      ))}
      {ended > 0 && <Vacancies vacancies={report.vacancies} />}
      <Waiting report={report} />
      <ContactNotes contacts={report.contacts} />
      <div className="row">
        {fresh.length > 0 && (
          <Button
            type="primary"
            download="初始密码.txt"
            href={`data:text/plain;charset=utf-8,${encodeURIComponent(`\ufeff${slips.join("\r\n\r\n")}`)}`}
          >
            下载初始密码
          </Button>
        )}
        <Button onClick={onClose}>继续导入</Button>
        {fresh.length === 0 && <Link to="/admin/setup">查看未完成的设置</Link>}
      </div>
      <People of={fresh} />
    </>
  );
}

function People({ of }: { of: StaffReport["people"] }) {
  return (
    <ul className="staff">
      {of.map((p) => (
        <li key={p.user}>
          <span>
            <strong>{p.name}</strong> <span className="num muted">{p.user}</span>
          </span>
          <span>
            {appointments(p.posts).map((x) => (
              <p key={`${x.unit} ${x.role_name} ${x.from}`}>
                {x.unit_name} {x.role_name}{" "}
                <span className="muted">
                  {shortDay(x.from)}起{x.to ? `，至${shortDay(x.to)}` : ""}
                </span>
              </p>
            ))}
          </span>
          {p.password ? <code>{p.password}</code> : <span className="muted">{p.new ? "新账号" : "已有账号"}</span>}
        </li>
      ))}
    </ul>
  );
}

import { useMutation, useQueryClient } from "@tanstack/react-query";
import { Alert, App, Button, Checkbox, Popconfirm, Select } from "antd";
import { useState } from "react";
import { api, data } from "../../api/client";
import { errorMessage } from "../../api/errors";
import { keys } from "../../api/keys";
import type { components } from "../../api/schema";
import { multipart } from "../../api/upload";
import { useIdempotencyKey } from "../../api/useIdempotencyKey";
import { useButtonMutation } from "../../api/useWrite";
import { DownloadLink } from "../../components/Downloads";
import { type CheckedFile, FileImport } from "../../components/FileImport";
import { useRead } from "../../components/useRead";
import { withBase } from "../../lib/base";
import { onSingleTap } from "../../lib/taps";
import { longMoment } from "../../lib/dates";

type Target = components["schemas"]["RegisterTarget"];
type Report = components["schemas"]["RegisterReport"];

const queryOf = ({ register, kind, unit }: Target) => ({ register, kind, unit });
const idOf = (t: Target) => `${t.register}/${t.kind}/${t.unit}`;

const merging = { case: "每行登记为一条记录", field: "证件号码相同的记录将合并", name: "名称相同的记录将合并" };
const readers = {
  case: "有权查看本单位办件的人员",
  posts: "有权查看本单位办件的人员和指定岗位",
  district: "全区工作人员",
};

/** The registers into which the session may import. */
export function useTargets() {
  return useRead(keys.registers("targets"), () => api.GET("/api/v1/registers/targets"));
}

/** Imports a spreadsheet into a register, and lists the earlier imports. */
export function RegisterImport({ targets, shown }: { targets: Target[]; shown: string | undefined }) {
  const [chosen, setChosen] = useState<string>();
  const target = targets.find((t) => idOf(t) === chosen) ?? targets.find((t) => t.register === shown) ?? targets[0];
  if (!target) {
    return null;
  }
  const query = queryOf(target);
  const severalUnits = targets.some((t) => t.unit !== target.unit);
  return (
    <div className="stack">
      <Select
        aria-label="目标台账"
        value={idOf(target)}
        onChange={setChosen}
        options={targets.map((t) => ({
          value: idOf(t),
          label: `${t.register}（${t.procedure}${severalUnits ? `，${t.unit_name}` : ""}）`,
        }))}
        style={{ width: "100%", maxWidth: 420 }}
      />
      <FileImport
        key={idOf(target)}
        title={`导入${target.register}`}
        hint={`先核对，后导入，一次最多 5000 行。${merging[target.key]}；导入后，${readers[target.readers]}可查看。`}
        label="台账文件"
        tables={
          <DownloadLink href={withBase(`/api/v1/registers/template?${new URLSearchParams(query)}`)}>
            下载空表
          </DownloadLink>
        }
        check={(file, answers) =>
          data(
            api.POST("/api/v1/registers/check", {
              params: { query },
              ...multipart({ file, answers: JSON.stringify(answers) }),
            }),
          )
        }
      >
        {(brought) => <Confirm target={target} {...brought} />}
      </FileImport>
      <Earlier target={target} />
    </div>
  );
}

function Confirm({ target, file, answers, report, onDone }: CheckedFile<Report> & { target: Target }) {
  const { message } = App.useApp();
  const client = useQueryClient();
  const { header } = useIdempotencyKey();
  const [skipBad, setSkipBad] = useState(false);
  const store = useMutation({
    mutationFn: () =>
      data(
        api.POST("/api/v1/registers/imports", {
          params: { query: queryOf(target), header: header({ answers, skipBad, file: file.lastModified }) },
          ...multipart({ file, accept: "true", skip_bad: String(skipBad), answers: JSON.stringify(answers) }),
        }),
      ),
    onSuccess: (done) => {
      message.success(`已导入 ${done.rows} 条`);
      onDone();
      return client.invalidateQueries({ queryKey: keys.registers() });
    },
  });
  if (report.added + report.updated === 0) {
    return <p>文件中无可新增或更新的行。</p>;
  }
  return (
    <>
      <p>
        新增 <strong>{report.added}</strong> 条，更新 <strong>{report.updated}</strong> 条。
      </p>
      {report.bad_rows > 0 && (
        <Checkbox checked={skipBad} onChange={(e) => setSkipBad(e.target.checked)}>
          跳过有误的 {report.bad_rows} 行，导入其余各行
        </Checkbox>
      )}
      {store.error && <Alert type="warning" showIcon title={errorMessage(store.error)} />}
      <div>
        <Button
          type="primary"
          disabled={report.bad_rows > 0 && !skipBad}
          loading={store.isPending}
          onClick={onSingleTap(() => store.mutate())}
        >
          确认导入
        </Button>
      </div>
    </>
  );
}

function Earlier({ target }: { target: Target }) {
  const client = useQueryClient();
  const { header } = useIdempotencyKey();
  const query = queryOf(target);
  const imports = useRead(keys.registers("imports", query), () =>
    api.GET("/api/v1/registers/imports", { params: { query } }),
  );
  const withdraw = useButtonMutation({
    mutationFn: (id: string) =>
      api.DELETE("/api/v1/registers/imports/{id}", { params: { query, path: { id }, header: header({ id }) } }),
    onSuccess: () => client.invalidateQueries({ queryKey: keys.registers() }),
  });
  if (!imports.data?.length) {
    return null;
  }
  return (
    <section className="panel panel-pad stack" aria-labelledby="register-imports">
      <h2 id="register-imports">导入记录</h2>
      {imports.data.map((i) => (
        <div key={i.id} className="row">
          <span className="grow">
            {longMoment(i.at)} {i.by} 导入 {i.rows} 条：{i.file}
          </span>
          {i.withdrawn_at ? (
            <span className="muted">
              {longMoment(i.withdrawn_at)} {i.withdrawn_by} 已撤回
            </span>
          ) : (
            <Popconfirm
              title={`撤回本次导入的 ${i.rows} 条？由办件生成或其他批次导入的记录不受影响。`}
              onConfirm={() => withdraw.mutate(i.id)}
            >
              <Button danger size="small">
                撤回
              </Button>
            </Popconfirm>
          )}
        </div>
      ))}
    </section>
  );
}

import { Alert, App, AutoComplete, Button } from "antd";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { Electorate, Enrolment } from "../../../api/types";
import { ChoiceField } from "../../../components/ChoiceField";
import { Field } from "../../../components/Field";
import { InputField } from "../../../components/InputField";
import { PlainForm } from "../../../components/PlainForm";
import { correctElectorate, useRollWrite } from "./api";
import { kindLabels } from "./labels";

const nobody: Enrolment = { name: "", id: "", group: "", home: "", kind: "local", since: "" };

interface Props {
  number: string;
  groups: Electorate["groups"];
}

/** Adds a missing voter to the roll. The form starts empty for each. */
export function Enrol(props: Props) {
  const [open, setOpen] = useState(false);
  if (open) {
    return <EnrolForm {...props} onDone={() => setOpen(false)} />;
  }
  return (
    <div>
      <Button onClick={() => setOpen(true)}>补登选民</Button>
    </div>
  );
}

function EnrolForm({ number, groups, onDone }: Props & { onDone: () => void }) {
  const { message, modal } = App.useApp();
  const [who, setWho] = useState(nobody);
  const [why, setWhy] = useState("");
  const save = useRollWrite(number, (one: Enrolment) => correctElectorate(number, { add: [one], why: why.trim() }));
  const set = (more: Partial<Enrolment>) => setWho({ ...who, ...more });
  const ready = who.name.trim() && who.id.trim() && who.group.trim() && why.trim();
  return (
    <section className="panel panel-pad stack" aria-labelledby="enrol-title">
      <h2 id="enrol-title">补登选民</h2>
      <PlainForm
        className="stack"
        onSubmit={() => {
          const { home, since, ...rest } = who;
          save.mutate(
            { ...rest, ...(home ? { home } : {}), ...(who.kind === "worker" && since ? { since } : {}) },
            {
              onSuccess: (v) => {
                message.success(`已更正为第 ${v.version} 版`);
                if (v.warnings?.length) {
                  modal.warning({ title: "补登后需办理的事项", content: v.warnings.join(""), okText: "确定" });
                }
                onDone();
              },
            },
          );
        }}
      >
        <div className="form-pair">
          <InputField label="姓名" value={who.name} maxLength={30} onChange={(name) => set({ name })} />
          <InputField label="完整证件号码" value={who.id} maxLength={60} onChange={(text) => set({ id: text })} />
          <Field label="居民小组">
            {(id) => (
              <AutoComplete
                id={id}
                value={who.group}
                onChange={(group: string) => set({ group })}
                options={groups.map((g) => ({ value: g.name }))}
              />
            )}
          </Field>
          <InputField label="住址" value={who.home ?? ""} maxLength={60} onChange={(home) => set({ home })} />
          <ChoiceField
            label="类别"
            value={who.kind}
            onChange={(kind: Enrolment["kind"]) => set({ kind })}
            options={Object.entries(kindLabels).map(([value, label]) => ({ value, label }))}
          />
          {who.kind === "worker" && (
            <InputField
              label="在本社区工作的起始日期"
              value={who.since ?? ""}
              maxLength={10}
              placeholder="2025-03-01"
              onChange={(since) => set({ since })}
            />
          )}
        </div>
        <InputField
          label="原因（记入名单变更记录）"
          value={why}
          maxLength={200}
          placeholder="例如：本人申诉，核对属实"
          onChange={setWhy}
        />
        {save.error && <Alert type="warning" showIcon title={errorMessage(save.error)} />}
        <div className="row">
          <Button type="primary" htmlType="submit" disabled={!ready} loading={save.isPending}>
            补登
          </Button>
          <Button onClick={onDone}>取消</Button>
        </div>
      </PlainForm>
    </section>
  );
}

import { Alert, App, Button, Checkbox, Input, Radio, TimePicker } from "antd";
import dayjs from "dayjs";
import { useState } from "react";
import { errorMessage } from "../../api/errors";
import type { NotifyChoice } from "../../api/types";
import { ChoiceField } from "../../components/ChoiceField";
import { Field } from "../../components/Field";
import { InputField } from "../../components/InputField";
import { Loaded } from "../../components/Loaded";
import { PageHead } from "../../components/PageHead";
import { PlainForm } from "../../components/PlainForm";
import { useNotifyChoice, useSaveChoice, useTryRobot } from "./api";
import { type ChoiceForm, formOf, inputOf, missingInChoice, withChannel, withFollow } from "./choice";
import { DistrictWays } from "./DistrictWays";
import "./inbox.css";

/** The page on which the user chooses how to be notified. */
export function Component() {
  const query = useNotifyChoice();
  return (
    <div className="page">
      <PageHead title="通知设置" />
      <div className="panel panel-pad">
        <Loaded query={query}>{(choice) => <ChoiceEditor choice={choice} />}</Loaded>
      </div>
    </div>
  );
}

const robots = [
  { value: "wecom", label: "企业微信" },
  { value: "dingtalk", label: "钉钉" },
  { value: "feishu", label: "飞书" },
  { value: "plain", label: "其他（JSON）" },
];

function ChoiceEditor({ choice }: { choice: NotifyChoice }) {
  const [form, setForm] = useState<ChoiceForm>(() => formOf(choice));
  const [revision, setRevision] = useState(choice.revision);
  const [tried, setTried] = useState(false);
  const save = useSaveChoice();
  const trial = useTryRobot();
  const { message } = App.useApp();
  const change = (part: Partial<ChoiceForm>) => setForm((old) => ({ ...old, ...part }));
  const missing = missingInChoice(form, choice.contact);
  const order = choice.available.map((c) => c.channel);
  const send = async (andTry = false) => {
    setTried(true);
    trial.reset();
    if (missing.length > 0) {
      return;
    }
    try {
      const saved = await save.mutateAsync({ ...inputOf(form), revision });
      setForm(formOf(saved));
      setRevision(saved.revision);
      message.success("通知设置已保存");
      if (andTry) {
        await trial.mutateAsync();
      }
    } catch {
      // The alerts below say what happened; what was filled in stays.
    }
  };
  const refusal = trial.data ? trial.data.reason : choice.refusal;
  return (
    <PlainForm className="notify-form" noValidate onSubmit={send}>
      {choice.lost && (
        <Alert type="warning" showIcon title="原机器人地址和签名密钥已无法读取，消息无法发送至机器人，请重新填写。" />
      )}
      {choice.unreached && choice.available.some((c) => c.ready) && (
        <Alert type="info" showIcon title={`您目前只有登录系统才能看到新待办：${choice.unreached}。`} />
      )}
      <fieldset>
        <legend>渠道</legend>
        <p>站内消息始终开启，可点击右上角的铃铛图标查看。</p>
        <Radio name="follow" checked={form.follow} onChange={() => change(withFollow(choice, form, true))}>
          使用本区设置
        </Radio>
        {form.follow && <DistrictWays choice={choice} form={form} />}
        <Radio name="follow" checked={!form.follow} onChange={() => change(withFollow(choice, form, false))}>
          自定义：各类消息均通过所选渠道发送
        </Radio>
        {choice.available.map((c) => {
          const on = form.channels.includes(c.channel);
          if (form.follow && c.channel !== "webhook" && !on) {
            return null;
          }
          const unbound = c.channel === "workplace" && !choice.contact.workplace;
          return (
            <div key={c.channel} className="stack">
              <Checkbox
                checked={on}
                disabled={(!c.ready || unbound) && !on}
                onChange={(e) => change({ channels: withChannel(form.channels, c.channel, e.target.checked, order) })}
              >
                {form.follow ? `同时发送至${c.title}` : c.title}
                {c.ready && unbound && <span className="muted">（您的账号尚未登记）</span>}
                {!c.ready && <span className="muted">（{c.why || "未配置"}）</span>}
              </Checkbox>
              {on && c.channel === "webhook" && <Robot form={form} kept={choice.has_secret} change={change} />}
            </div>
          );
        })}
      </fieldset>
      <Addresses choice={choice} form={form} change={change} />
      <fieldset>
        <legend>时段</legend>
        <Checkbox checked={form.quiet} onChange={(e) => change({ quiet: e.target.checked })}>
          免打扰：站外消息延至该时段结束后发送
        </Checkbox>
        {form.quiet && (
          <div className="row notify-more">
            <TimePicker.RangePicker
              format="HH:mm"
              minuteStep={5}
              order={false}
              allowClear={false}
              needConfirm={false}
              aria-label="免打扰起止时间"
              value={[dayjs(form.from, "HH:mm"), dayjs(form.to, "HH:mm")]}
              onChange={(range) =>
                range?.[0] && range[1] && change({ from: range[0].format("HH:mm"), to: range[1].format("HH:mm") })
              }
            />
          </div>
        )}
        <Checkbox checked={form.digest} onChange={(e) => change({ digest: e.target.checked })}>
          「提前提醒」消息不单独发送，并入工作日 08:30 的每日汇总
        </Checkbox>
      </fieldset>
      {refusal && (
        <Alert
          type="warning"
          showIcon
          title="机器人未接收最近一条消息"
          description={`${refusal}。请核对地址和签名密钥；机器人的安全设置请选择「加签」，或将本系统的 IP 加入白名单。`}
        />
      )}
      {trial.data?.sent && <Alert type="success" showIcon title="机器人已接收测试消息，请在群内查看。" />}
      {trial.error && <Alert type="warning" showIcon title={errorMessage(trial.error)} />}
      {save.error && <Alert type="warning" showIcon title={errorMessage(save.error)} />}
      {tried && missing.length > 0 && <Alert type="warning" showIcon title={missing.join("；")} />}
      <div className="row">
        <Button type="primary" htmlType="submit" loading={save.isPending}>
          保存
        </Button>
        {form.channels.includes("webhook") && (
          <Button onClick={() => void send(true)} loading={trial.isPending}>
            保存并测试机器人
          </Button>
        )}
      </div>
    </PlainForm>
  );
}

interface PartProps {
  form: ChoiceForm;
  change: (part: Partial<ChoiceForm>) => void;
}

/** The addresses on the channels that are set up. One's own replaces the one that the administrator has entered. */
function Addresses({ choice: { available, contact }, form, change }: PartProps & { choice: NotifyChoice }) {
  const shown = available.filter((c) => c.ready || form.channels.includes(c.channel)).map((c) => c.channel);
  if (shown.every((c) => c === "webhook")) {
    return null;
  }
  const usual = (address: string) => (address ? `默认使用 ${address}` : "尚未登记");
  return (
    <fieldset>
      <legend>接收地址</legend>
      {shown.includes("workplace") && (
        <p>
          企业微信或钉钉账号：{contact.workplace || "尚未登记"}
          <span className="muted">（如需修改，请联系系统管理员）</span>
        </p>
      )}
      {shown.includes("mail") && (
        <InputField
          label="邮箱"
          type="email"
          maxLength={254}
          placeholder={usual(contact.mail)}
          value={form.address}
          onChange={(address) => change({ address })}
        />
      )}
      {shown.includes("sms") && (
        <InputField
          label="手机号"
          inputMode="tel"
          maxLength={40}
          placeholder={usual(contact.phone)}
          value={form.phone}
          onChange={(phone) => change({ phone })}
        />
      )}
    </fieldset>
  );
}

/** Where the messages to a robot go. */
function Robot({ form, kept, change }: PartProps & { kept: boolean }) {
  return (
    <div className="notify-more">
      <ChoiceField
        label="机器人类型"
        placeholder="选择类型"
        value={form.form || undefined}
        onChange={(v: ChoiceForm["form"]) => change({ form: v })}
        options={robots}
      />
      <InputField
        label="机器人地址"
        type="url"
        maxLength={1000}
        placeholder="https://…"
        value={form.url}
        onChange={(url) => change({ url })}
      />
      <Field label={kept ? "签名密钥（已保存，不显示；更换时填写）" : "签名密钥（选填）"}>
        {(id) => (
          <Input.Password
            id={id}
            autoComplete="new-password"
            maxLength={256}
            value={form.secret ?? ""}
            onChange={(e) => change({ secret: e.target.value || undefined })}
          />
        )}
      </Field>
    </div>
  );
}

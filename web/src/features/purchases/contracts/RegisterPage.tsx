import { useMutation, useQueryClient } from "@tanstack/react-query";
import { Alert, Button, Checkbox } from "antd";
import { useState } from "react";
import { Link, useNavigate, useSearchParams } from "react-router";
import { errorMessage } from "../../../api/errors";
import { keys } from "../../../api/keys";
import type { ContractTerms } from "../../../api/types";
import { useIdempotencyKey } from "../../../api/useIdempotencyKey";
import { useToday } from "../../../app/now";
import { useMe } from "../../../app/session";
import { ChoiceField } from "../../../components/ChoiceField";
import { Field, type LabelledText } from "../../../components/Field";
import { InputField } from "../../../components/InputField";
import { LinkButton } from "../../../components/LinkButton";
import { Loaded } from "../../../components/Loaded";
import { NumberInput } from "../../../components/NumberInput";
import { PageHead, Trail } from "../../../components/PageHead";
import { PlainForm } from "../../../components/PlainForm";
import { UnitsSelect } from "../../../components/UnitsSelect";
import { useUnits } from "../../../components/useUnits";
import { DayField, MoneyField } from "../../../components/ValueFields";
import { preventSubmitOnEnter } from "../../../lib/enter";
import { formatYuan } from "../../../lib/money";
import { districtUnits, ownUnits } from "../../../lib/units";
import { register, useUnregisteredContracts } from "./api";
import { MemberList, PartnersEditor } from "./Members";
import { ScheduleEditor } from "./ScheduleEditor";
import { sumOf } from "./schedule";
import { initialTerms, shownFields, type TermsForm, termsOf } from "./terms";
import "./contracts.css";

const channels: { value: ContractTerms["channel"]; label: string }[] = [
  { value: "tender", label: "公开招标" },
  { value: "talks", label: "竞争性磋商" },
  { value: "negotiation", label: "竞争性谈判" },
  { value: "sole_source", label: "单一来源" },
  { value: "below_limit", label: "限额以下自行采购" },
  { value: "grant", label: "公益创投（资助）" },
];

const conditions = [
  { key: "fixed", label: "内容相对固定" },
  { key: "continuous", label: "连续性强" },
  { key: "funded", label: "经费来源稳定" },
  { key: "stable", label: "价格变化幅度小" },
] as const;

/** Registers a signed contract, prefilled from its purchase. */
export function Component() {
  const [search] = useSearchParams();
  const number = search.get("case");
  const awaited = useUnregisteredContracts(Boolean(number));
  if (!number) {
    return <Register />;
  }
  return (
    <Loaded query={awaited} rows={10}>
      {(list) => {
        const found = list.find((a) => a.case === number && !a.unreadable);
        return <Register key={number} known={found?.terms} dated={Boolean(found?.signed_known)} />;
      }}
    </Loaded>
  );
}

/** The server judges the terms; what was filled in stays when it refuses them. */
function Register({ known, dated = false }: { known?: ContractTerms | undefined; dated?: boolean }) {
  const today = useToday();
  const client = useQueryClient();
  const navigate = useNavigate();
  const { header, answered } = useIdempotencyKey();
  const [typed, setTyped] = useState<Partial<TermsForm>>({});
  const f = { ...initialTerms(today, known), ...typed };
  const set = (more: Partial<TermsForm>) => setTyped((old) => ({ ...old, ...more }));
  const [tried, setTried] = useState(false);
  const save = useMutation({
    mutationFn: (body: ContractTerms) => register(body, header(body)),
    onSuccess: async (c) => {
      answered();
      await client.invalidateQueries({ queryKey: keys.contracts() });
      navigate(`/contracts/${encodeURIComponent(c.id)}`);
    },
  });
  return (
    <PlainForm
      className="page"
      onKeyDown={preventSubmitOnEnter}
      onSubmit={() => {
        setTried(true);
        if (f.channel && f.year) {
          save.mutate(termsOf(f, f.channel));
        }
      }}
    >
      <PageHead
        trail={<Trail links={{ "/contracts": "政府购买服务合同" }} here="登记" />}
        title="登记合同"
        help="请按已签订的合同填写，登记后不可修改。登记有误的，可在付款前作废并重新登记。"
      />
      <TermsFields f={f} set={set} known={known} dated={dated} />
      {tried && !f.channel && <Alert type="warning" showIcon role="alert" title="请选择采购方式。" />}
      {tried && !f.year && <Alert type="warning" showIcon role="alert" title="请填写已批复预算的年度。" />}
      {save.error && <Alert type="warning" showIcon role="alert" title={errorMessage(save.error)} />}
      <div className="row">
        <Button type="primary" htmlType="submit" loading={save.isPending}>
          登记合同，金额 {formatYuan(sumOf(f.lines))} 元
        </Button>
        <LinkButton to="/contracts">取消</LinkButton>
      </div>
    </PlainForm>
  );
}

interface Part {
  f: TermsForm;
  set: (more: Partial<TermsForm>) => void;
  /** What the case has established cannot be typed over. */
  known: ContractTerms | undefined;
}

/** The fields of a registration. required.test.tsx compares their marks with what the server refuses. */
export function TermsFields({ f, set, known, dated }: Part & { dated: boolean }) {
  return (
    <>
      <What f={f} set={set} known={known} />
      <Money f={f} set={set} known={known} dated={dated} />
      <ScheduleEditor lines={f.lines} isPublic={Boolean(f.case)} onChange={(lines) => set({ lines })} />
    </>
  );
}

function What({ f, set, known }: Part) {
  const shown = shownFields(f);
  const fixed = Boolean(known);
  const me = useMe();
  const all = useUnits().data ?? [];
  const units = (f.case ? districtUnits : ownUnits)(all, me.posts).filter(
    (u) => u.level === "community" && !u.disabled,
  );
  return (
    <section className="panel panel-pad stack" aria-labelledby="what-title">
      <h2 id="what-title">合同</h2>
      <div className="form-pair">
        <Text
          label="合同编号"
          needed
          isPublic={Boolean(f.case)}
          value={f.number}
          onChange={(number) => set({ number })}
        />
        <Text
          label="合同名称"
          needed
          isPublic={Boolean(f.case)}
          value={f.title}
          onChange={(title) => set({ title })}
          long
        />
        <Text label="采购品目" needed value={f.item} onChange={(item) => set({ item })} disabled={fixed} />
        <ChoiceField
          label="采购方式"
          needed
          placeholder="请选择"
          value={f.channel}
          onChange={(channel) => set({ channel })}
          options={channels}
          disabled={fixed}
        />
        <Text
          label="承接单位"
          needed
          value={f.provider}
          onChange={(provider) => set({ provider })}
          long
          disabled={fixed}
        />
        <Text
          label="统一社会信用代码"
          needed
          value={f.code}
          onChange={(code) => set({ code })}
          disabled={Boolean(known?.provider.code)}
        />
        <Text
          label="更名情况（名称与以往合同不一致时填写）"
          value={f.renamed}
          onChange={(renamed) => set({ renamed })}
          long
        />
        <Field label="服务社区" needed>
          {(id) => (
            <UnitsSelect
              id={id}
              disabled={fixed}
              offered={units}
              value={f.communities}
              onChange={(communities) => set({ communities })}
            />
          )}
        </Field>
        <Text label="采购办件编号（选填）" value={f.case} onChange={(text) => set({ case: text })} disabled={fixed} />
        {shown.approval && (
          <Text
            label="非招标方式批准文号（达到招标数额时填写）"
            value={f.approval}
            onChange={(approval) => set({ approval })}
          />
        )}
        {shown.distinct && (
          <Text label="与相近品目的区别（选填）" value={f.distinct} onChange={(distinct) => set({ distinct })} />
        )}
      </div>
      {!f.case && f.channel === "below_limit" && (
        <Alert
          type="warning"
          showIcon
          title={
            <>
              本页仅登记已通过其他途径批准的合同，经街道负责人复核后方可支付。尚未批准的，请办理{" "}
              <Link to="/launch/small-purchase">小额采购</Link>。
            </>
          }
        />
      )}
      {known?.provider.members && <MemberList of={known.provider.members} />}
      {!fixed && <PartnersEditor partners={f.partners} onChange={(partners) => set({ partners })} />}
    </section>
  );
}

function Money({ f, set, known, dated }: Part & { dated: boolean }) {
  const fixed = Boolean(known);
  const { term } = f;
  return (
    <section className="panel panel-pad stack" aria-labelledby="term-title">
      <h2 id="term-title">期限和经费</h2>
      <div className="form-pair">
        <DayField label="签订日期" needed value={f.signed} onChange={(signed) => set({ signed })} disabled={dated} />
        <DayField
          label="履行开始日期"
          needed
          value={term.from}
          onChange={(from) => set({ term: { ...term, from } })}
          disabled={fixed}
        />
        <DayField
          label="履行截止日期"
          needed
          value={term.until}
          onChange={(until) => set({ term: { ...term, until } })}
          disabled={fixed}
        />
        <Field label="验收后付款期限（日）" needed>
          {(id) => (
            <NumberInput id={id} min={1} max={60} value={f.within} onChange={(n) => set({ within: n ?? undefined })} />
          )}
        </Field>
        <MoneyField label="采购预算" needed value={f.budget} onChange={(budget) => set({ budget })} disabled={fixed} />
        <Field label="已批复预算的年度" needed>
          {(id) => (
            <NumberInput
              id={id}
              min={2020}
              max={2099}
              value={f.year}
              onChange={(year) => set({ year: year ?? undefined })}
            />
          )}
        </Field>
        <MoneyField label="该年度预算" needed value={f.granted} onChange={(granted) => set({ granted })} />
        <Text label="预算批复文件" needed value={f.basis} onChange={(basis) => set({ basis })} long />
        {shownFields(f).bid && <MoneyField label="投标保证金（选填）" value={f.bid} onChange={(bid) => set({ bid })} />}
        <MoneyField label="履约保证金（选填）" value={f.performance} onChange={(performance) => set({ performance })} />
        {Boolean(f.performance) && (
          <DayField label="履约保证金退还截止日期" needed value={f.back} onChange={(back) => set({ back })} />
        )}
      </div>
      <fieldset className="contract-item">
        <legend>超过一年的合同，须同时符合</legend>
        {conditions.map(({ key, label }) => (
          <Checkbox key={key} checked={term[key]} onChange={(e) => set({ term: { ...term, [key]: e.target.checked } })}>
            {label}
          </Checkbox>
        ))}
      </fieldset>
    </section>
  );
}

interface TextProps extends LabelledText {
  value: string;
  onChange: (text: string) => void;
  long?: boolean;
  disabled?: boolean;
}

function Text({ long, ...field }: TextProps) {
  return <InputField {...field} maxLength={long ? 120 : 60} />;
}

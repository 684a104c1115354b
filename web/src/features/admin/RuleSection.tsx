import { DownloadOutlined, UploadOutlined } from "@ant-design/icons";
import { keepPreviousData, useMutation, useQuery } from "@tanstack/react-query";
import { Alert, Button, Collapse } from "antd";
import { useState } from "react";
import { api, data } from "../../api/client";
import { errorMessage } from "../../api/errors";
import { ChoiceField } from "../../components/ChoiceField";
import { FileButton } from "../../components/FileButton";
import { Loaded } from "../../components/Loaded";
import { useLeaveGuard } from "../../components/useLeaveGuard";
import { withBase } from "../../lib/base";
import { RuleDraftPanel, RuleHistory, RuleProposalPanel } from "./RuleChanges";
import { RuleFigures } from "./RuleFigures";
import { RuleUpgrade } from "./RuleUpgrade";
import { type DistrictRules, type RuleChoices, readText } from "./ruleDraft";
import "./rules.css";

const levels = [
  { value: "", label: "区县级" },
  { value: "city", label: "市级" },
  { value: "province", label: "省级" },
];

/**
 * The admin section for a district's legal periods and limits: the values in force, changes to them, and their
 * versions.
 */
export function RuleSection() {
  const [district, setDistrict] = useState<string>();
  const query = useQuery({
    queryKey: ["rules", district],
    staleTime: 0,
    queryFn: () => data(api.GET("/api/v1/rules", { params: { query: { district } } })),
  });
  return (
    <div className="admin-pad stack">
      <Loaded query={query}>{(rules) => <Editor key={rules.district} rules={rules} onDistrict={setDistrict} />}</Loaded>
    </div>
  );
}

function Editor({ rules, onDistrict }: { rules: DistrictRules; onDistrict: (code: string) => void }) {
  const [draft, setDraft] = useState<{ base: number; choices: RuleChoices }>();
  const choices = draft?.choices ?? rules.choices;
  const edit = (next: RuleChoices) => setDraft({ base: draft?.base ?? rules.version, choices: next });
  const check = useQuery({
    queryKey: ["rules-check", rules.district, rules.version, draft?.choices],
    queryFn: () => data(api.POST("/api/v1/rules/check", { body: { district: rules.district, choices } })),
    enabled: draft !== undefined,
    placeholderData: keepPreviousData,
  });
  const preview = draft && check.data;
  const read = useMutation({
    mutationFn: async (file: File) =>
      data(api.POST("/api/v1/rules/import", { body: { choices, text: await readText(file) } })),
    onSuccess: edit,
  });
  useLeaveGuard(draft !== undefined && preview?.changes.length !== 0);
  const waiting = rules.proposal?.state === "pending";
  const name = rules.districts.find((d) => d.code === rules.district)?.name;
  return (
    <>
      <div className="rule-head">
        <div>
          <h2>
            {name}的规则：{rules.version > 0 ? `第 ${rules.version} 版` : "尚未修改"}
          </h2>
        </div>
        <div className="row">
          <FileButton
            icon={<UploadOutlined aria-hidden />}
            loading={read.isPending}
            disabled={waiting}
            accept=".json"
            label="规则配置文件"
            onFile={(file) => read.mutate(file)}
          >
            导入
          </FileButton>
          <Button
            icon={<DownloadOutlined aria-hidden />}
            href={withBase(`/api/v1/rules/file?district=${rules.district}`)}
          >
            导出
          </Button>
          {rules.joined?.map((street) => (
            <Button key={street.code} href={withBase(`/api/v1/rules/file?district=${street.code}`)}>
              导出{street.name}原有规则
            </Button>
          ))}
        </div>
      </div>
      {read.error && <Alert type="warning" showIcon title={errorMessage(read.error)} />}
      {rules.proposal && (waiting || !draft) && <RuleProposalPanel rules={rules} of={rules.proposal} onEdit={edit} />}
      {draft && check.error && <Alert type="warning" showIcon title={errorMessage(check.error)} />}
      {draft && (
        <RuleDraftPanel
          rules={rules}
          base={draft.base}
          choices={choices}
          preview={preview}
          onEdit={edit}
          onClose={() => {
            setDraft(undefined);
            read.reset();
          }}
        />
      )}
      <div className="rule-place">
        {rules.districts.length > 1 && (
          <ChoiceField
            label="所属区"
            value={rules.district}
            disabled={draft !== undefined}
            onChange={onDistrict}
            options={rules.districts.map((d) => ({ value: d.code, label: d.name }))}
          />
        )}
        <ChoiceField
          label="省份"
          value={choices.province ?? ""}
          disabled={waiting}
          onChange={(province) => edit({ ...choices, province })}
          options={[
            { value: "", label: "其他省份（仅按国家规定）" },
            ...rules.provinces.map((p) => ({ value: p.name, label: p.name })),
          ]}
        />
        <ChoiceField
          label="预算级次（决定采购限额）"
          value={choices.level ?? ""}
          disabled={waiting}
          onChange={(level) => edit({ ...choices, level })}
          options={levels}
        />
      </div>
      <p className="muted">
        {choices.province
          ? `已收录的本省规定：${rules.provinces.find((p) => p.name === choices.province)?.summary ?? ""}。`
          : "如所在省份未列出，请在下方填写本省规定的数值及文件名称、文号。"}
      </p>
      <RuleFigures
        packs={preview?.packs ?? rules.packs}
        choices={choices}
        saved={rules.choices}
        problems={preview?.problems ?? []}
        locked={waiting}
        onEdit={edit}
      />
      {draft && (
        <Button
          type="primary"
          className="rule-unsaved"
          onClick={() => document.getElementById("rule-draft")?.scrollIntoView()}
        >
          查看未提交的修改
        </Button>
      )}
      <Collapse
        items={[
          { key: "history", label: "历次版本", children: <RuleHistory rules={rules} locked={waiting} onEdit={edit} /> },
          { key: "upgrade", label: "升级前对比", children: <RuleUpgrade /> },
        ]}
      />
    </>
  );
}

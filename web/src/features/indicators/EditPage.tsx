import { PlusOutlined } from "@ant-design/icons";
import { Alert, App, Button, Input } from "antd";
import { useEffect, useState } from "react";
import { Link, useNavigate, useParams } from "react-router";
import { errorMessage } from "../../api/errors";
import { Loaded } from "../../components/Loaded";
import { PageHead } from "../../components/PageHead";
import { useLeaveGuard } from "../../components/useLeaveGuard";
import { newKey } from "../../lib/ids";
import { type Editing, type Indicator, type System, useEditing, useSaveSheet } from "./api";
import { IndicatorFields } from "./IndicatorFields";
import "./indicators.css";

// A group of indicators while it is edited. It has generated React keys, because titles change with every keystroke.
interface Draft {
  key: string;
  title: string;
  lines: { key: string; of: Indicator }[];
}

const line = (of: Indicator) => ({ key: newKey(), of });
const blank = () => line({ title: "", source: { way: "cases" }, target: 1, weight: 5 });
const draftOf = (s: System): Draft => ({ key: newKey(), title: s.title, lines: s.indicators.map(line) });
const systemOf = (d: Draft): System => ({ title: d.title, indicators: d.lines.map((l) => l.of) });
const weightOf = (d: Draft) => d.lines.reduce((n, l) => n + l.of.weight, 0);

const maxSystems = 10;
const maxInSystem = 20;

/** The page on which an administrator edits the indicators by which the district scores its streets and communities. */
export function Component() {
  const { district = "" } = useParams();
  const editing = useEditing(district);
  return (
    <div className="page">
      <PageHead
        title="修改指标"
        help={<>{editing.data?.name}的各街道、社区共用本套指标。保存后立即生效，并记入操作日志。</>}
      />
      <Loaded query={editing} rows={8}>
        {(of) => <Editor key={district} district={district} of={of} />}
      </Loaded>
    </div>
  );
}

function Editor({ district, of }: { district: string; of: Editing }) {
  // The version on which the edit is based. A newer one that is fetched meanwhile must not replace it.
  const [began] = useState(of.sheet);
  const [drafts, setDrafts] = useState(() => began.systems.map(draftOf));
  const save = useSaveSheet(district);
  const systems = drafts.map(systemOf);
  const changed = JSON.stringify(systems) !== JSON.stringify(began.systems);
  useLeaveGuard(changed && !save.isSuccess);
  const navigate = useNavigate();
  const { message } = App.useApp();
  const back = `/indicators?unit=${encodeURIComponent(district)}`;
  useEffect(() => {
    if (save.isSuccess) {
      message.success("指标已保存");
      navigate(back);
    }
  }, [save.isSuccess, message, navigate, back]);
  return (
    <>
      {drafts.map((d) => (
        <SystemFields
          key={d.key}
          of={d}
          choices={of}
          onChange={(next) => setDrafts(drafts.map((o) => (o === d ? next : o)))}
          onRemove={drafts.length > 1 ? () => setDrafts(drafts.filter((o) => o !== d)) : undefined}
        />
      ))}
      <div className="row">
        <Button
          icon={<PlusOutlined aria-hidden />}
          disabled={drafts.length >= maxSystems}
          onClick={() => setDrafts([...drafts, { key: newKey(), title: "", lines: [blank()] }])}
        >
          添加指标体系
        </Button>
        <Button onClick={() => setDrafts(of.default.map(draftOf))}>恢复默认指标</Button>
      </div>
      <div className="panel panel-pad stack indicator-save">
        {save.error && <Alert type="warning" showIcon title={errorMessage(save.error)} />}
        <div className="row">
          <Button
            type="primary"
            loading={save.isPending}
            onClick={() => save.mutate({ version: began.version, systems })}
          >
            保存指标
          </Button>
          <Link to={back}>取消</Link>
          <span className="muted num">
            {drafts.flatMap((d) => d.lines).length} 项指标，满分 {drafts.reduce((n, d) => n + weightOf(d), 0)} 分
          </span>
        </div>
      </div>
    </>
  );
}

interface SystemProps {
  of: Draft;
  choices: Editing;
  onChange: (next: Draft) => void;
  /** Without: it is the last one. */
  onRemove?: () => void;
}

function SystemFields({ of: d, choices, onChange, onRemove }: SystemProps) {
  const setLines = (lines: Draft["lines"]) => onChange({ ...d, lines });
  return (
    <section className="panel panel-pad stack" aria-label={d.title || "新增指标体系"}>
      <div className="row">
        <Input
          aria-label="指标体系名称"
          placeholder="指标体系名称"
          className="indicator-system-name"
          maxLength={20}
          value={d.title}
          onChange={(e) => onChange({ ...d, title: e.target.value })}
        />
        <span className="muted num">{weightOf(d)} 分</span>
        <Button type="text" danger disabled={!onRemove} onClick={onRemove} className="indicator-remove">
          删除指标体系
        </Button>
      </div>
      {d.lines.map((l) => (
        <IndicatorFields
          key={l.key}
          of={l.of}
          choices={choices}
          onChange={(of) => setLines(d.lines.map((o) => (o === l ? { ...l, of } : o)))}
          onRemove={d.lines.length > 1 ? () => setLines(d.lines.filter((o) => o !== l)) : undefined}
        />
      ))}
      <div>
        <Button
          icon={<PlusOutlined aria-hidden />}
          disabled={d.lines.length >= maxInSystem}
          onClick={() => setLines([...d.lines, blank()])}
        >
          添加指标
        </Button>
      </div>
    </section>
  );
}

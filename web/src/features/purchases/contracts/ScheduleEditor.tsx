import { Button, Checkbox } from "antd";
import type { ContractSchedule } from "../../../api/types";
import { DownloadLink } from "../../../components/Downloads";
import { type CheckedFile, FileImport } from "../../../components/FileImport";
import { InputField } from "../../../components/InputField";
import { DayField, MoneyField } from "../../../components/ValueFields";
import { formatYuan } from "../../../lib/money";
import { readSchedule, templateLink } from "./api";
import { emptyLine, firstOfMilestone, type Line, linesOf, sumOf } from "./schedule";

interface Props {
  lines: Line[];
  /** The names of milestones and items reach the public. */
  isPublic: boolean;
  onChange: (lines: Line[]) => void;
}

/** Edits a contract's milestones and items, typed in or imported from a spreadsheet. */
export function ScheduleEditor({ lines, isPublic, onChange }: Props) {
  const set = (at: number, more: Partial<Line>) => onChange(lines.map((l, i) => (i === at ? { ...l, ...more } : l)));
  const isFirst = (line: Line) => firstOfMilestone(lines, line) === line;
  return (
    <>
      <FileImport
        title="节点和服务内容"
        hint="每期验收、付款为一个节点，节点内的服务内容逐项验收。可在下方填写，也可从表格导入。"
        label="节点表"
        tables={<DownloadLink href={templateLink}>下载空表</DownloadLink>}
        check={readSchedule}
      >
        {(brought) => <Report {...brought} onTake={onChange} />}
      </FileImport>
      <section className="panel panel-pad stack" aria-label="各项服务内容">
        {lines.map((l, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: names change while they are typed
          <fieldset key={i} className="contract-item stack">
            <legend>第 {i + 1} 项</legend>
            <div className="form-pair">
              <InputField
                label="节点"
                needed
                isPublic={isPublic}
                value={l.name}
                maxLength={60}
                onChange={(name) => set(i, { name })}
              />
              <DayField
                label="节点完成日期"
                needed={isFirst(l)}
                disabled={!isFirst(l)}
                value={firstOfMilestone(lines, l).due}
                onChange={(due) => set(i, { due })}
              />
              <InputField
                label="服务内容"
                needed
                isPublic={isPublic}
                value={l.item}
                maxLength={200}
                onChange={(item) => set(i, { item })}
              />
              <InputField
                label="验收标准"
                value={l.standard}
                maxLength={200}
                onChange={(standard) => set(i, { standard })}
              />
              <MoneyField label="金额" needed value={l.fen} onChange={(fen) => set(i, { fen })} />
            </div>
            <div className="row">
              <Checkbox
                checked={firstOfMilestone(lines, l).advance}
                disabled={!isFirst(l)}
                onChange={(e) => set(i, { advance: e.target.checked })}
              >
                预付，无需验收
              </Checkbox>
              {lines.length > 1 && (
                <Button onClick={() => onChange(lines.filter((_, n) => n !== i))}>删除第 {i + 1} 项</Button>
              )}
            </div>
          </fieldset>
        ))}
        <div className="row">
          <Button
            onClick={() =>
              onChange([...lines, { ...emptyLine, name: lines.at(-1)?.name ?? "", due: lines.at(-1)?.due ?? "" }])
            }
          >
            添加一项
          </Button>
          <span className="num">合计 {formatYuan(sumOf(lines))} 元</span>
        </div>
      </section>
    </>
  );
}

function Report({ report, onDone, onTake }: CheckedFile<ContractSchedule> & { onTake: Props["onChange"] }) {
  if (report.bad.length > 0) {
    return <p>请先修改有误的行，否则整张表格无法导入。</p>;
  }
  return (
    <div className="row">
      <p className="num">
        已读取 {report.milestones.length} 个节点，合计 {formatYuan(report.sum)} 元。
      </p>
      <Button
        type="primary"
        onClick={() => {
          onTake(linesOf(report.milestones));
          onDone();
        }}
      >
        使用该表格
      </Button>
    </div>
  );
}

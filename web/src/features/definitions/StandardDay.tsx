// Asks for the day from which new benefit rates (a standard) apply to running cases, and warns of the consequences.
import { Alert } from "antd";
import { useToday } from "../../app/now";
import { DayInput } from "../../components/DayInput";

interface Props {
  figures: string[];
  /** Rows of a register that have no case. */
  imported: number;
  value: string;
  onChange: (day: string) => void;
}

export function StandardDay({ figures, imported, value, onChange }: Props) {
  const isAhead = value > useToday();
  return (
    <div className="field">
      <p>{figures.join("；")}。</p>
      <label className="field-label" htmlFor="def-migration-from">
        新标准执行日期
      </label>
      <DayInput id="def-migration-from" value={value} onChange={onChange} />
      {isAhead ? (
        <Alert
          type="warning"
          showIcon
          title="该日期仅适用于在办件。新申请自发布之时起即按新标准计算，如在该日期前发放将造成多发，请告知发放岗位。"
        />
      ) : (
        <p className="muted">自该日起已发放的款项，差额列入补发清单；该日后结束的办件一并计入。</p>
      )}
      {imported > 0 && (
        <Alert
          type="warning"
          showIcon
          title={`台账中另有导入的 ${imported} 条记录，因无对应办件，不会随之调整，也不列入补发清单。请导入单位撤回该次导入，修改金额后重新导入。`}
        />
      )}
    </div>
  );
}

import { Radio, Select, type SelectProps } from "antd";
import type { ActionOffer } from "../../api/types";
import { useToday } from "../../app/now";
import { NumberInput } from "../../components/NumberInput";
import type { ActInput } from "../../components/useAct";
import { addDays, shortDay } from "../../lib/dates";
import { PeopleSelect } from "./PeopleSelect";
import { type TargetHints, TargetSelect } from "./TargetSelect";

/** The part of an action's input that these fields edit. */
type Chosen = Pick<ActInput, "target" | "also_to" | "return_to" | "mode" | "ground" | "removed" | "notice" | "days">;

interface Props<T extends Chosen> extends TargetHints {
  needs: ActionOffer["needs"];
  value: T;
  onChange: (value: T) => void;
}

/** The inputs that an action needs besides a comment, such as the recipient, the stage to return to or the ground. */
export function ActionFields<T extends Chosen>({ needs, value, onChange, ...hints }: Props<T>) {
  return (
    <>
      {needs.to?.people && (
        <PeopleSelect
          value={value}
          onChange={(chosen) => onChange({ ...value, ...chosen })}
          to={needs.to}
          near={hints.near}
        />
      )}
      {needs.target && !needs.to?.people && (
        <TargetSelect
          value={value.target}
          onChange={(target) => onChange({ ...value, target })}
          only={needs.to}
          {...hints}
        />
      )}
      {needs.return_to && needs.return_to.length > 0 && (
        <>
          <RequiredSelect
            id="return-to"
            label="退回到"
            placeholder="选择前序环节"
            value={value.return_to}
            onChange={(return_to) => onChange({ ...value, return_to })}
            options={needs.return_to.map((s) => ({ value: s.stage, label: s.title }))}
          />
          <div className="field">
            <p className="field-label" id="return-mode">
              退回后流转方式 <span className="must">必须选择</span>
            </p>
            <Radio.Group
              aria-labelledby="return-mode"
              value={value.mode}
              onChange={(e) => onChange({ ...value, mode: e.target.value })}
              vertical
              options={[
                { value: "rerun", label: "逐级重审：其后各环节均重新办理" },
                { value: "straight", label: "直达本环节：补办后直接返回本环节" },
              ]}
            />
          </div>
        </>
      )}
      {needs.ground && needs.ground.length > 0 && (
        <RequiredSelect
          id="ground"
          label="事由"
          placeholder="选择事由"
          value={value.ground}
          onChange={(ground) => onChange({ ...value, ground })}
          options={needs.ground.map((g) => ({ value: g.ground, label: g.title }))}
        />
      )}
      {needs.notice && needs.notice.length > 0 && (
        <RequiredSelect
          id="notice"
          label="公告"
          placeholder="选择要补公示的公告"
          value={value.notice}
          onChange={(notice) => onChange({ ...value, notice })}
          options={needs.notice.map((n) => ({ value: n.notice, label: `${n.title}，原公示至 ${shortDay(n.until)}` }))}
        />
      )}
      {needs.days && (
        <div className="field">
          <label className="field-label" htmlFor="days">
            {needs.notice ? "公示天数" : "延长期限"} <span className="must">必填</span>
          </label>
          <NumberInput
            id="days"
            min={needs.least ?? 1}
            max={needs.days}
            value={value.days}
            onChange={(days) => onChange({ ...value, days: days ?? undefined })}
            unit={needs.period?.replace(/^\d+ /, "")}
          />
          <p className="muted">
            {needs.notice ? <Display needs={needs} days={value.days} /> : extension(needs.period)}
          </p>
        </div>
      )}
      {needs.removable && needs.removable.length > 0 && (
        <RequiredSelect
          id="removed"
          label="减签人员"
          placeholder="选择尚未办理的加签人"
          value={value.removed}
          onChange={(removed) => onChange({ ...value, removed })}
          options={needs.removable.map((t) => ({ value: t.task, label: t.title }))}
        />
      )}
    </>
  );
}

function RequiredSelect<V>({ label, ...select }: SelectProps<V> & { id: string; label: string }) {
  return (
    <div className="field">
      <label className="field-label" htmlFor={select.id}>
        {label} <span className="must">必须选择</span>
      </label>
      <Select<V> {...select} />
    </div>
  );
}

/** Until when so many days are, and how many there may be. */
function Display({ needs: { least, period }, days }: { needs: ActionOffer["needs"]; days?: number }) {
  const today = useToday();
  return (
    <>
      {days && <strong>公示至 {shortDay(addDays(today, days))}。</strong>}
      自今日起，公示当日不计，{least && `按规定不少于 ${least} 日，`}最多 {period}。
    </>
  );
}

function extension(period: string | undefined): string {
  return period
    ? `本次最多延长 ${period}。`
    : "计时单位与各办件的原期限相同。法定期限只能延长一次，最多延长一倍；系统默认的期限不受此限。";
}

import { useDefinitions } from "./api";
import { useEditor } from "./context";
import { CheckField, FormRow, MultiSelectField, Part, SelectField } from "./controls";
import { fieldOptions, optionsOf } from "./labels";
import { isUnitLevel, scheduled } from "./schedule";
import type { Definition, Proof } from "./types";

type Schedule = NonNullable<Definition["schedule"]>;

const cycles = optionsOf({ month: "每月", quarter: "每季度", year: "每年" });
const numbered = (count: number, label: (n: number) => string) =>
  Array.from({ length: count }, (_, i) => ({ value: String(i + 1), label: label(i + 1) }));
const months = { month: [], quarter: numbered(3, (n) => `第 ${n} 个月`), year: numbered(12, (n) => `${n} 月`) };
const days = numbered(31, (n) => (n === 31 ? "最后一天" : `${n} 日`));

/** When a definition starts by itself, and for which units. */
export function ScheduleInput() {
  const { d, edit, posts, proof } = useEditor();
  const post = posts.find((p) => p.role === d.starts[0]);
  const level = isUnitLevel(post?.level) ? post.level : "community";
  const units = (useDefinitions().data?.units ?? []).filter((u) => u.roles.includes(post?.role ?? ""));
  const { schedule: s } = d;
  if (d.public && !s) {
    return null;
  }
  const put = (some: Partial<Schedule>) =>
    edit((old) => ({ ...old, schedule: old.schedule && { ...old.schedule, ...some } }));
  const named = s?.units ?? [];
  const known = [...units, ...named.filter((u) => !units.some((o) => o.code === u.code))];
  const filed = d.form.filter((f) => !f.at);
  return (
    <FormRow
      lead="定期发起"
      hint={
        s &&
        `遇休息日顺延至下一个工作日。办件登记在各单位的${post?.name ?? "发起岗位"}名下；自动发起时无人填表，其他必填字段请改在办理环节中填写。`
      }
    >
      <CheckField
        label="到期由系统自动发起"
        value={Boolean(s)}
        onChange={(is) => edit((old) => (is ? scheduled(old, level) : { ...old, schedule: undefined }))}
      />
      {s && (
        <>
          <Part>
            <SelectField
              label="发起周期"
              value={s.every}
              options={cycles}
              onChange={(every) => put({ every: every as Schedule["every"], month: undefined })}
            />
            {s.every !== "month" && (
              <SelectField
                label="月份"
                value={String(s.month || 1)}
                options={months[s.every] ?? []}
                onChange={(n) => put({ month: Number(n) })}
              />
            )}
            <SelectField label="日期" value={String(s.day)} options={days} onChange={(n) => put({ day: Number(n) })} />
          </Part>
          <Part>
            <span>为</span>
            <MultiSelectField
              label="发起范围"
              placeholder={{ community: "每个社区", street: "每个街道", department: "选择单位" }[level]}
              value={named.map((u) => u.code)}
              options={known.map((u) => ({ value: u.code, label: u.name }))}
              onChange={(codes) =>
                put({ units: known.filter((u) => codes.includes(u.code)).map(({ code, name }) => ({ code, name })) })
              }
            />
            <span>各发起一件，将单位写入字段</span>
            <SelectField
              label="单位字段"
              value={s.unit_field}
              options={[
                ...fieldOptions(filed.filter((f) => f.type === "unit" && f.level === level)),
                { value: "+", label: "新增字段" },
              ]}
              onChange={(name) => (name === "+" ? edit((old) => scheduled(old, level)) : put({ unit_field: name }))}
            />
          </Part>
          <Part>
            <SelectField
              label="办理期次"
              value={s.previous ? "previous" : "current"}
              options={optionsOf({ current: "办理本期事务", previous: "办理上一期事务" })}
              onChange={(which) => put({ previous: which === "previous" || undefined })}
            />
            <span>将期次写入字段</span>
            <SelectField
              label="期次字段"
              value={s.period_field}
              options={fieldOptions(filed.filter((f) => f.type === "text"))}
              onChange={(period_field) => put({ period_field })}
            />
          </Part>
          <NextStarts lead="发布后的发起日期" starts={proof?.starts} />
        </>
      )}
    </FormRow>
  );
}

/** The next dates of a schedule. */
export function NextStarts({ lead, starts }: { lead: string; starts: Proof["starts"] }) {
  if (!starts?.length) {
    return null;
  }
  const written = (day: string) => day.replace(/(\d+)-0?(\d+)-0?(\d+)/, "$1年$2月$3日");
  return (
    <p className="muted">
      {lead}：{starts.map((o) => `${written(o.day)}（${o.period}）`).join("、")}。
      {starts.some((o) => o.provisional) && "部分年份的节假日安排尚未公布，相应日期为暂定。"}
    </p>
  );
}

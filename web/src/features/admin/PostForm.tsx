import { useMutation } from "@tanstack/react-query";
import { Alert, App, Button, DatePicker, Form, Select } from "antd";
import dayjs, { type Dayjs } from "dayjs";
import { Link } from "react-router";
import { api, once } from "../../api/client";
import { errorMessage } from "../../api/errors";
import { useToday } from "../../app/now";
import { UnitSelect } from "../../components/UnitSelect";
import { useProposedDay } from "../../components/useProposedDay";
import { useUnits } from "../../components/useUnits";
import { dayFormats } from "../../lib/dates";
import { dutyNames, levelNames, usePostTypes } from "./postTypes";

interface Values {
  unit: string;
  /** A built-in role, or the id of a custom post. */
  role: string;
  from: Dayjs;
  to?: Dayjs;
}

/**
 * The form that appoints a user to a post (a role in an organisational unit), from a first day to an optional last day.
 */
export function PostForm({ user, onDone }: { user: string; onDone: () => void }) {
  const [form] = Form.useForm<Values>();
  const today = useToday();
  useProposedDay(form, "from", today);
  const types = usePostTypes();
  const { built_in: builtIn = [], custom = [] } = types.data ?? {};
  const customOf = (key: string) => custom.find((c) => c.id === key);
  const { message } = App.useApp();
  const create = useMutation({
    mutationFn: (v: Values) =>
      api.POST("/api/v1/posts", {
        params: { header: once() },
        body: {
          user,
          unit: v.unit,
          ...(customOf(v.role) ? { custom: v.role } : { role: v.role }),
          from: v.from.format("YYYY-MM-DD"),
          ...(v.to ? { to: v.to.format("YYYY-MM-DD") } : {}),
        },
      }),
    onSuccess: ({ data: post }) => {
      form.resetFields();
      if (post?.waits) {
        message.info("已提交，在「运行监控」中复核后生效。复核人须为系统管理、运行监控或审计人员，且与您岗位不同。");
      }
      onDone();
    },
  });

  const role = Form.useWatch("role", form);
  const code = Form.useWatch("unit", form);
  const unit = useUnits().data?.find((u) => u.code === code);
  const own = customOf(role);
  const duties = builtIn.filter((b) => (own ? own.duties.includes(b.role) : b.role === role));
  const misplaced = unit && duties.find((b) => b.level && b.level !== unit.level);
  const groups = [
    { label: "自设岗位", options: custom.map((c) => ({ value: c.id, label: c.title })) },
    { label: "内置岗位", options: builtIn.map((b) => ({ value: b.role, label: b.name })) },
  ];
  const hint = own ? `职责：${dutyNames(own.duties, builtIn)}` : duties[0]?.does;
  return (
    <Form
      form={form}
      layout="vertical"
      className="post-form"
      initialValues={{ from: dayjs(today) }}
      onFinish={(v) => create.mutate(v)}
    >
      <Form.Item name="unit" label="单位" rules={[{ required: true, message: "请选择单位" }]}>
        <UnitSelect label="单位" width="100%" forNew />
      </Form.Item>
      <Form.Item
        name="role"
        label="岗位"
        rules={[{ required: true, message: "请选择岗位" }]}
        extra={hint ?? <Link to="/admin/posts">新设其他岗位</Link>}
      >
        <Select
          loading={types.isPending}
          showSearch={{ optionFilterProp: "label" }}
          options={groups.filter((g) => g.options.length > 0)}
          virtual={false}
          placeholder="选择岗位"
          notFoundContent={types.error ? errorMessage(types.error) : undefined}
        />
      </Form.Item>
      {misplaced && (
        <Alert
          className="post-warning"
          type="warning"
          showIcon
          title={`${misplaced.name}应设在${misplaced.where}。在「${unit.name}」任职将无法收到待办。`}
        />
      )}
      {!misplaced && unit && own?.level && own.level !== "department" && own.level !== unit.level && (
        <Alert
          className="post-warning"
          type="warning"
          showIcon
          title={`${own.title}是${levelNames[own.level]}的岗位。在「${unit.name}」任职将无法收到待办。`}
        />
      )}
      <Form.Item name="from" label="任职开始日期" rules={[{ required: true, message: "请选择日期" }]}>
        <DatePicker defaultPickerValue={dayjs(today)} format={dayFormats} style={{ width: "100%" }} />
      </Form.Item>
      <Form.Item name="to" label="任职结束日期" extra="留空表示长期任职">
        <DatePicker defaultPickerValue={dayjs(today)} format={dayFormats} style={{ width: "100%" }} />
      </Form.Item>
      {create.error && <Alert className="post-warning" type="warning" showIcon title={errorMessage(create.error)} />}
      <Button htmlType="submit" loading={create.isPending}>
        任职
      </Button>
    </Form>
  );
}

import { DatePicker, Form, Select } from "antd";
import dayjs, { type Dayjs } from "dayjs";
import { api, once } from "../../api/client";
import { keys } from "../../api/keys";
import { useProcedures } from "../../api/procedures";
import { useToday } from "../../app/now";
import { useMe } from "../../app/session";
import { CreateModal } from "../../components/CreateModal";
import { UserSelect } from "../../components/UserSelect";
import { dayFormats } from "../../lib/dates";

interface Values {
  to: string;
  kinds?: string[];
  begin: Dayjs;
  end: Dayjs;
}

const create = ({ to, kinds = [], begin, end }: Values) =>
  api.POST("/api/v1/delegations", {
    params: { header: once() },
    body: { to, kinds, begin: begin.format("YYYY-MM-DD"), end: end.format("YYYY-MM-DD") },
  });

/** The dialog in which the user lets a colleague act for them from a first day to a last day. */
export function DelegationForm(props: { open: boolean; onClose: () => void }) {
  const me = useMe();
  const today = dayjs(useToday());
  const fromToday = { format: dayFormats, minDate: today, defaultPickerValue: today, style: { width: "100%" } };
  const procedures = useProcedures().data ?? [];
  return (
    <CreateModal title="新建委托" submit="委托代办" create={create} list={keys.delegations} {...props}>
      <Form.Item name="to" label="受托人" rules={[{ required: true, message: "请选择受托人" }]}>
        <UserSelect without={me.user.id} />
      </Form.Item>
      <Form.Item name="begin" label="开始日期" rules={[{ required: true, message: "请选择开始日期" }]}>
        <DatePicker {...fromToday} />
      </Form.Item>
      <Form.Item
        name="end"
        label="结束日期"
        dependencies={["begin"]}
        rules={[
          { required: true, message: "请选择结束日期" },
          ({ getFieldValue }) => ({
            validator: (_, v?: Dayjs) =>
              v?.isBefore(getFieldValue("begin"), "day")
                ? Promise.reject(new Error("结束日期不得早于开始日期"))
                : Promise.resolve(),
          }),
        ]}
      >
        <DatePicker {...fromToday} />
      </Form.Item>
      <Form.Item name="kinds" label="事项">
        <Select
          mode="multiple"
          options={procedures.map((p) => ({ value: p.kind, label: p.name }))}
          placeholder="全部事项"
        />
      </Form.Item>
    </CreateModal>
  );
}

import { Alert, App, Checkbox, Form, Input, Modal } from "antd";
import { errorMessage } from "../../../api/errors";
import type { PlacedNotice, PlacementEntry } from "../../../api/types";
import { useToday } from "../../../app/now";
import { DayInput } from "../../../components/DayInput";
import { PublicMark } from "../../../components/PublicMark";
import { useProposedDay } from "../../../components/useProposedDay";
import { usePlace } from "./api";

interface Props {
  number: string;
  notice: PlacedNotice;
  /** Proposed for a first record. */
  medium: string;
  onClose: () => void;
}

const needed = (label: string) => [{ required: true, whitespace: true, message: `请填写${label}` }];

/** Records where a purchase notice was published outside this system (its placement), or corrects or retracts that. */
export function PlacementForm({ number, notice, medium, onClose }: Props) {
  const { message } = App.useApp();
  const [form] = Form.useForm<Omit<PlacementEntry, "notice">>();
  const today = useToday();
  useProposedDay(form, "day", today);
  const retracts = Form.useWatch("retract", form);
  const place = usePlace(number);
  const old = notice.current;
  const submit = (values: Omit<PlacementEntry, "notice">) =>
    place.mutate(
      { ...values, notice: notice.id },
      {
        onSuccess: () => {
          message.success("已登记");
          onClose();
        },
      },
    );
  return (
    <Modal
      open
      title={notice.label}
      okText="保存"
      confirmLoading={place.isPending}
      onOk={form.submit}
      onCancel={onClose}
    >
      <Form
        form={form}
        name="placement"
        layout="vertical"
        initialValues={{ medium: old?.medium ?? medium, where: old?.where, day: old?.day ?? today }}
        onFinish={submit}
      >
        {old && (
          <Form.Item name="retract" valuePropName="checked">
            <Checkbox>该公告实际尚未发布，撤回登记</Checkbox>
          </Form.Item>
        )}
        {!retracts && (
          <>
            <Form.Item name="medium" label="发布媒体" extra={<PublicMark />} rules={needed("发布媒体")}>
              <Input maxLength={60} />
            </Form.Item>
            <Form.Item name="where" label="网址或公告编号" extra={<PublicMark />} rules={needed("网址或公告编号")}>
              <Input maxLength={500} />
            </Form.Item>
            <Form.Item name="day" label="发布日期" rules={needed("发布日期")}>
              <DayInput />
            </Form.Item>
          </>
        )}
        {old && (
          <Form.Item name="why" label="更正原因" rules={needed("更正原因")}>
            <Input maxLength={200} />
          </Form.Item>
        )}
        {place.error && <Alert type="error" showIcon title={errorMessage(place.error)} />}
      </Form>
    </Modal>
  );
}

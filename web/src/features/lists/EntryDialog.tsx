import { Form, Input, Modal, Radio } from "antd";
import type { ListEntry } from "../../api/types";
import { DayInput } from "../../components/DayInput";
import { listKinds } from "../../lib/names";
import { keywordFault, splitKeywords } from "./draft";

interface Props {
  entry: ListEntry;
  /** The other items of the draft. */
  others: ListEntry[];
  onSave: (entry: ListEntry) => void;
  onClose: () => void;
}

type Values = Omit<ListEntry, "keywords"> & { keywords: string };

const refuse = (why: string) => (why ? Promise.reject(new Error(why)) : Promise.resolve());

/** The dialog that edits one item in a draft of the district's work list. */
export function EntryDialog({ entry, others, onSave, onClose }: Props) {
  const [form] = Form.useForm<Values>();
  const keywords = (entry.keywords ?? []).join("、");
  const taken = (title = "") => others.some((e) => e.kind === form.getFieldValue("kind") && e.title === title.trim());
  return (
    <Modal
      open
      title={entry.title ? "修改事项" : "增加事项"}
      okText="确定"
      onOk={() => form.submit()}
      onCancel={onClose}
    >
      <Form
        form={form}
        name="entry"
        layout="vertical"
        initialValues={{ ...entry, keywords }}
        onFinish={(v) => onSave({ ...entry, ...v, title: v.title.trim(), keywords: splitKeywords(v.keywords) })}
      >
        <Form.Item name="kind" label="类别">
          <Radio.Group options={["duty", "assist", "negative"].map((k) => ({ value: k, label: listKinds[k] }))} />
        </Form.Item>
        <Form.Item
          name="title"
          label="事项"
          dependencies={["kind"]}
          rules={[
            { required: true, whitespace: true, message: "请填写事项" },
            { validator: (_, title?: string) => refuse(taken(title) ? "该清单中已有同名事项" : "") },
          ]}
        >
          <Input maxLength={200} />
        </Form.Item>
        <Form.Item name="part" label="社区工作内容">
          <Input.TextArea maxLength={1000} autoSize={{ minRows: 2 }} />
        </Form.Item>
        <Form.Item
          name="keywords"
          label="检索词"
          extra="请填写部门的常用表述，以「、」分隔；留空则从事项名称中提取。申请中含有负面清单事项的检索词时，将被拦截。"
          rules={[{ validator: (_, text: string) => refuse(text === keywords ? "" : keywordFault(text)) }]}
        >
          <Input maxLength={1000} />
        </Form.Item>
        <Form.Item name="department" label="牵头部门">
          <Input maxLength={200} />
        </Form.Item>
        <Form.Item name="frequency" label="频次">
          <Input maxLength={100} />
        </Form.Item>
        <Form.Item name="basis" label="依据">
          <Input maxLength={1000} />
        </Form.Item>
        <Form.Item name="valid_until" label="有效期至" extra="长期有效的无需填写">
          <DayInput />
        </Form.Item>
      </Form>
    </Modal>
  );
}

import { Form, Input, Radio, Select } from "antd";
import { api } from "../../api/client";
import { keys } from "../../api/keys";
import { useIdempotencyKey } from "../../api/useIdempotencyKey";
import { CreateModal } from "../../components/CreateModal";
import { Loaded } from "../../components/Loaded";
import { useRead } from "../../components/useRead";
import { deskNames, type Feedback, type FeedbackInput, kindNames, maxText } from "./api";

/** A text that is too long is refused, not cut off when it is pasted. */
function TextField({ label, extra }: { label: string; extra?: string }) {
  return (
    <Form.Item
      label={label}
      name="text"
      extra={extra}
      rules={[
        { required: true, whitespace: true, message: `请填写${label}` },
        { max: maxText, message: `最多 ${maxText} 字，请删减` },
      ]}
    >
      <Input.TextArea autoSize={{ minRows: 4, maxRows: 12 }} />
    </Form.Item>
  );
}

export function WriteForm({ open, onClose, onWritten }: { open: boolean; onClose: () => void; onWritten: () => void }) {
  const key = useIdempotencyKey();
  return (
    <CreateModal<FeedbackInput>
      open={open}
      onClose={onClose}
      title="填写投诉建议"
      submit="提交"
      create={(body) => api.POST("/api/v1/me/feedback", { params: { header: key.header(body) }, body })}
      list={keys.feedback()}
      onCreated={() => {
        key.answered();
        onWritten();
      }}
    >
      <Form.Item label="类别" name="kind" rules={[{ required: true, message: "请选择类别" }]}>
        <Radio.Group options={Object.entries(kindNames).map(([value, label]) => ({ value, label }))} />
      </Form.Item>
      <TextField label="内容" extra={`最多 ${maxText} 字。如涉及办件，请注明编号；请勿填写居民的身份证号和电话。`} />
      <Readers />
    </CreateModal>
  );
}

/** Who is to answer, and who must not read it. */
function Readers() {
  const about = Form.useWatch<string | undefined>("about");
  const query = useRead(keys.feedback("desks"), () => api.GET("/api/v1/me/feedback/desks"));
  return (
    <Loaded query={query}>
      {({ readers, keep_days }) => (
        <>
          <Form.Item
            label="受理方"
            name="desk"
            extra="如投诉系统管理员，请选择「督查、审计」，系统管理员将无法查看。"
            rules={[{ required: true, message: "请选择受理方" }]}
          >
            <Radio.Group className="feedback-desks">
              {Object.entries(deskNames).map(([desk, name]) => {
                const names = readers.filter((r) => r.desk === desk && r.user !== about).map((r) => r.name);
                return (
                  <Radio key={desk} value={desk} disabled={names.length === 0}>
                    {name}（{names.join("、") || "暂无其他人员可答复"}）
                  </Radio>
                );
              })}
            </Radio.Group>
          </Form.Item>
          <Form.Item label="要求回避的人员" name="about" extra="如涉及上述人员，请在此选择。所选人员将无法查看和答复。">
            <Select
              allowClear
              placeholder="无需回避"
              options={readers.map((r) => ({ value: r.user, label: `${r.name}（${r.post}）` }))}
            />
          </Form.Item>
          <p className="muted">
            答复人可查看您的姓名和单位。内容加密存放，{keep_days > 0 ? `答复后保存 ${keep_days} 天` : "长期保存"}。
          </p>
        </>
      )}
    </Loaded>
  );
}

export function AnswerForm({ of, onClose }: { of: Feedback; onClose: () => void }) {
  const key = useIdempotencyKey();
  return (
    <CreateModal<{ text: string }>
      open
      onClose={onClose}
      title={`答复${of.user_name}的${kindNames[of.kind]}`}
      submit="发出答复"
      create={(body) =>
        api.POST("/api/v1/feedback/{id}/answer", { params: { path: { id: of.id }, header: key.header(body) }, body })
      }
      list={keys.feedback()}
    >
      <p className="pre feedback-quote">{of.text}</p>
      <TextField label="答复" extra="仅可答复一次，发出后不可修改。" />
    </CreateModal>
  );
}

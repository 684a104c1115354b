import { Alert, Button, Input } from "antd";
import { type ReactNode, useState } from "react";
import { errorMessage } from "../api/errors";
import { PlainForm } from "./PlainForm";

interface Props {
  /** The id of the text area. */
  id: string;
  label?: string;
  optional?: boolean;
  placeholder?: string;
  maxLength?: number;
  value: string;
  onChange: (text: string) => void;
  /** What has to be filled in before it can be sent, as sentences. */
  missing: string[];
  /** The write that `onSend` starts. */
  mutation: { error: Error | null; isPending: boolean };
  submit: string;
  danger?: boolean;
  onSend: () => Promise<unknown>;
  onCancel?: () => void;
  /** Shown beside the button. */
  note?: ReactNode;
  className?: string;
  /** Shown above the text area. */
  children?: ReactNode;
}

/** A form for an action that requires a reason. It validates on submit and keeps the input if the server refuses it. */
export function ReasonForm({ label = "理由", optional, className = "ops-form", ...p }: Props) {
  const [tried, setTried] = useState(false);
  const send = async () => {
    setTried(true);
    if (p.missing.length > 0) {
      return;
    }
    try {
      await p.onSend();
    } catch {
      // The alert below says what happened.
    }
  };
  return (
    <PlainForm className={className} noValidate onSubmit={send}>
      {p.children}
      <div className="field">
        <label className="field-label" htmlFor={p.id}>
          {label} {optional ? <span className="muted">选填</span> : <span className="must">必填</span>}
        </label>
        <Input.TextArea
          id={p.id}
          value={p.value}
          onChange={(e) => p.onChange(e.target.value)}
          autoSize={{ minRows: 2, maxRows: 8 }}
          maxLength={p.maxLength ?? 500}
          placeholder={p.placeholder}
        />
      </div>
      {p.mutation.error && <Alert type="warning" showIcon title={errorMessage(p.mutation.error)} />}
      {tried && p.missing.length > 0 && <Alert type="warning" showIcon title={p.missing.join("；")} />}
      <div className="row">
        <Button type="primary" danger={p.danger} htmlType="submit" loading={p.mutation.isPending}>
          {p.submit}
        </Button>
        {p.onCancel && <Button onClick={p.onCancel}>取消</Button>}
        {p.note}
      </div>
    </PlainForm>
  );
}

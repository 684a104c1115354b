import { useMutation, useQueryClient } from "@tanstack/react-query";
import { Alert, Button, Form } from "antd";
import type { ReactNode } from "react";
import { api, data } from "../../api/client";
import { errorMessage } from "../../api/errors";
import { keys } from "../../api/keys";
import { CodeInput } from "../../components/CodeInput";
import { Qr } from "../../components/Qr";
import { RecoveryCodes } from "./RecoveryCodes";

interface Props {
  /** Whether the user already has a second factor, which this one replaces. */
  again?: boolean;
  onDone: () => void;
  /** An explanation that is shown until the setup begins. */
  children?: ReactNode;
}

/**
 * Sets up two-factor authentication. The user scans a key with an authenticator app, confirms with a one-time code, and
 * is then shown the recovery codes.
 */
export function FactorSetup({ again, onDone, children }: Props) {
  const client = useQueryClient();
  const prepare = useMutation({ mutationFn: () => data(api.POST("/api/v1/me/factor")) });
  const start = useMutation({
    mutationFn: (body: { code: string }) => data(api.PUT("/api/v1/me/factor", { body })),
    onSuccess: () => void client.invalidateQueries({ queryKey: keys.sessions }), // the other devices are signed out
  });
  if (start.data) {
    return <RecoveryCodes codes={start.data.codes} onDone={onDone} />;
  }
  if (!prepare.data) {
    return (
      <div className="stack">
        {children}
        {prepare.error && <Alert type="warning" showIcon title={errorMessage(prepare.error)} />}
        <div>
          <Button type={again ? "default" : "primary"} loading={prepare.isPending} onClick={() => prepare.mutate()}>
            {again ? "更换手机并重新设置" : "设置动态口令"}
          </Button>
        </div>
      </div>
    );
  }
  const { key, url } = prepare.data;
  return (
    <Form layout="vertical" requiredMark={false} onFinish={(v: { code: string }) => start.mutate(v)}>
      <ol className="factor-steps">
        <li>
          在手机上打开验证器，如微信小程序「腾讯身份验证器」、Microsoft Authenticator，扫描下方二维码。
          <Qr text={url} label="动态口令二维码" className="factor-qr" />
          如当前设备已安装验证器，可<a href={url}>直接打开验证器</a>。如无法扫码，请选择手动输入并填写以下密钥：
          <code className="factor-key">{key.replace(/(.{4})(?=.)/g, "$1 ")}</code>
        </li>
        <li>
          输入手机上显示的 6 位数字。
          <CodeInput name="code" recovery={false} />
        </li>
      </ol>
      {start.error && <Alert type="warning" showIcon title={errorMessage(start.error)} className="account-alert" />}
      <Button type="primary" htmlType="submit" loading={start.isPending}>
        启用
      </Button>
    </Form>
  );
}

import { useMutation, useQueryClient } from "@tanstack/react-query";
import { Button, Form, Input } from "antd";
import { useState } from "react";
import { useLocation, useNavigate } from "react-router";
import { api, data } from "../../api/client";
import { ApiError, errorMessage } from "../../api/errors";
import { keys } from "../../api/keys";
import { expired } from "../../app/session";
import { notifyOtherTabs } from "../../app/tabs";
import { CodeInput } from "../../components/CodeInput";
import { SiteFooter } from "../../components/SiteFooter";
import { withBase } from "../../lib/base";
import { hasOpinionDraft } from "../act/opinionDraft";
import { useFounding, useNotice } from "./api";
import { SSOButton } from "./SSOButton";
import { useNextPage } from "./useNextPage";
import { WorkplaceEntry } from "./WorkplaceEntry";
import "./login.css";

interface Credentials {
  login: string;
  password: string;
  code?: string;
}

export function LoginPage() {
  const navigate = useNavigate();
  const client = useQueryClient();
  const [form] = Form.useForm<Credentials>();
  const [coded, setCoded] = useState(false); // whoever signs in has a second factor
  const thrownOut = useLocation().state === expired;
  const next = useNextPage();

  const notice = useNotice();
  const founding = useFounding();
  const signIn = useMutation({
    mutationFn: (credentials: Credentials) =>
      data(
        api.POST("/api/v1/session", { body: { ...credentials, ...(notice.data && { notice: notice.data.version }) } }),
      ),
    onError: (error) => {
      if (error instanceof ApiError && error.code.startsWith("login.code")) {
        setCoded(true);
        form.resetFields(["code"]);
      }
    },
    onSuccess: (me) => {
      client.clear();
      client.setQueryData(keys.me, me);
      notifyOtherTabs();
      navigate(next, { replace: true });
    },
  });

  return (
    <main className="login">
      <section className="login-card" aria-labelledby="login-title">
        <div className="login-brand">
          <span className="brand-mark" aria-hidden>
            共
          </span>
          <div>
            <h1 id="login-title">共治</h1>
            <p className="muted">基层治理事项办理平台</p>
          </div>
        </div>
        {thrownOut && (
          <p className="login-expired" role="status">
            {hasOpinionDraft() ? "登录已过期，您填写的意见已保存。" : "登录已过期。"}重新登录后将返回原页面。
          </p>
        )}
        {founding.data?.open && (
          <p className="login-expired" role="status">
            本系统尚无账号。请先打开程序启动时显示的网址，<a href={withBase("/start")}>创建本区和首位管理员</a>。
          </p>
        )}
        <WorkplaceEntry next={next} />
        <SSOButton next={next} notice={notice.data?.version ?? 0} />
        <Form form={form} layout="vertical" requiredMark={false} onFinish={(v) => signIn.mutate(v)}>
          <Form.Item label="账号" name="login" rules={[{ required: true, message: "请填写账号或手机号" }]}>
            <Input autoComplete="username" autoFocus maxLength={64} placeholder="账号或手机号" size="large" />
          </Form.Item>
          <Form.Item label="密码" name="password" rules={[{ required: true, message: "请填写密码" }]}>
            <Input.Password autoComplete="current-password" maxLength={256} size="large" />
          </Form.Item>
          {coded && <CodeInput name="code" autoFocus size="large" />}
          <p className="login-error" role="alert">
            {signIn.error ? errorMessage(signIn.error) : ""}
          </p>
          <Button type="primary" htmlType="submit" size="large" block loading={signIn.isPending}>
            登录
          </Button>
        </Form>
        <p className="muted login-note">忘记密码请联系本单位管理员重置。</p>
        {notice.data && <p className="muted login-note">{notice.data.text}</p>}
      </section>
      <SiteFooter />
    </main>
  );
}

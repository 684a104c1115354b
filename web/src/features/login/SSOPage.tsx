import { useMutation } from "@tanstack/react-query";
import { Button, Form } from "antd";
import { useEffect, useRef, useState } from "react";
import { Link, useNavigate, useSearchParams } from "react-router";
import { api, data } from "../../api/client";
import { ApiError, errorMessage } from "../../api/errors";
import { notifyOtherTabs } from "../../app/tabs";
import { CodeInput } from "../../components/CodeInput";
import { type Attempt, attemptKey } from "./SSOButton";

/** The callback page of single sign-on, to which the identity provider redirects the browser. */
export function Component() {
  const [search] = useSearchParams();
  const navigate = useNavigate();
  const [attempt] = useState((): Attempt | null => JSON.parse(sessionStorage.getItem(attemptKey) ?? "null"));
  const [coded, setCoded] = useState(false);
  const [grant, state] = [search.get("code") ?? "", search.get("state") ?? ""];
  const { mutate, error, isPending } = useMutation({
    mutationFn: ({ next: _, ...kept }: Attempt & { code?: string }) =>
      data(api.POST("/api/v1/sso/session", { body: { ...kept, grant, state } })),
    onError: (e) => setCoded(e instanceof ApiError && e.code.startsWith("login.code")),
    onSuccess: (_, { next }) => {
      notifyOtherTabs();
      navigate(next, { replace: true });
    },
  });
  const sent = useRef(false); // the provider takes a grant once
  useEffect(() => {
    if (attempt && grant && !sent.current) {
      sent.current = true;
      sessionStorage.removeItem(attemptKey);
      mutate(attempt);
    }
  }, [attempt, grant, mutate]);
  const waiting = attempt && grant ? "正在登录…" : "认证已取消或已超时。";

  return (
    <main className="login">
      <section className="login-card stack">
        <h1>统一身份认证</h1>
        <p role="status">{error ? errorMessage(error) : waiting}</p>
        {coded && attempt && (
          <Form<{ code: string }> layout="vertical" requiredMark={false} onFinish={(v) => mutate({ ...attempt, ...v })}>
            <CodeInput name="code" autoFocus size="large" />
            <Button type="primary" htmlType="submit" size="large" block loading={isPending}>
              登录
            </Button>
          </Form>
        )}
        <Link to="/login">返回登录页</Link>
      </section>
    </main>
  );
}

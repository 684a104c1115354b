import { useMutation, useQuery } from "@tanstack/react-query";
import { Button } from "antd";
import { api, data } from "../../api/client";
import { errorMessage } from "../../api/errors";
import { isFramed } from "../../lib/frame";

/** What the tab remembers while the browser is at the identity provider. */
export interface Attempt {
  secret: string;
  next: string;
  notice: number;
}

export const attemptKey = "gongzhi-sso";

/** Leads to the city's identity provider, where there is one. */
export function SSOButton({ next, notice }: Omit<Attempt, "secret">) {
  const offer = useQuery({ queryKey: ["sso"], queryFn: () => data(api.GET("/api/v1/sso")) });
  const begin = useMutation({
    mutationFn: () => data(api.POST("/api/v1/sso/attempts", {})),
    onSuccess: ({ url = "", secret = "" }) => {
      sessionStorage.setItem(attemptKey, JSON.stringify({ secret, next, notice } satisfies Attempt));
      window.location.assign(url);
    },
  });
  // Identity providers refuse to be shown in frames.
  const action = isFramed()
    ? { href: window.location.href, target: "_blank", rel: "noopener" }
    : { loading: begin.isPending, onClick: () => begin.mutate() };
  return (
    offer.data?.on && (
      <div className="login-sso">
        <Button type="primary" size="large" block {...action}>
          {isFramed() ? "在新窗口使用统一身份认证登录" : "使用统一身份认证登录"}
        </Button>
        <p className={begin.error ? "login-error" : "muted"} aria-live="polite">
          {begin.error ? errorMessage(begin.error) : "或使用本系统的账号和密码："}
        </p>
      </div>
    )
  );
}

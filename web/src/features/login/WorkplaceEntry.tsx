import { useQuery } from "@tanstack/react-query";
import { Button } from "antd";
import { Navigate, useNavigate, useSearchParams } from "react-router";
import { api, data } from "../../api/client";

const apps = {
  wecom: { title: "企业微信", agent: /wxwork/i },
  dingtalk: { title: "钉钉", agent: /DingTalk/i },
};

/**
 * Returns the installation's app in WeCom (企业微信) or DingTalk (钉钉), if any, and whether this page is open inside
 * it.
 */
export function useWorkplace() {
  const vendor = useQuery({ queryKey: ["sso"], queryFn: () => data(api.GET("/api/v1/sso")) }).data?.workplace;
  return vendor && { title: apps[vendor].title, inside: apps[vendor].agent.test(navigator.userAgent) };
}

/**
 * Inside that app, signs in a user who was redirected to the login page. After a sign-out, or if the user has asked for
 * the password form, it only shows a button.
 */
export function WorkplaceEntry({ next }: { next: string }) {
  const [search] = useSearchParams();
  const navigate = useNavigate();
  const app = useWorkplace();
  const to = `/login/workplace?next=${encodeURIComponent(next)}`;
  if (!app?.inside) {
    return null;
  }
  if (search.has("next") && !search.has("password")) {
    return <Navigate to={to} replace />;
  }
  return (
    <div className="login-sso">
      <Button type="primary" size="large" block onClick={() => navigate(to)}>
        使用{app.title}登录
      </Button>
      <p className="muted">或使用本系统的账号和密码：</p>
    </div>
  );
}

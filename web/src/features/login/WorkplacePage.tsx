import { useMutation, useQueryClient } from "@tanstack/react-query";
import { Button, Form } from "antd";
import { useEffect, useRef, useState } from "react";
import { Link, useNavigate, useSearchParams } from "react-router";
import { api, data } from "../../api/client";
import { ApiError, errorMessage } from "../../api/errors";
import { keys } from "../../api/keys";
import { notifyOtherTabs } from "../../app/tabs";
import { CodeInput } from "../../components/CodeInput";
import { safeNext } from "./useNextPage";
import { useWorkplace } from "./WorkplaceEntry";

/** What the tab stores while the browser is redirected to WeCom (企业微信). */
interface Attempt {
  secret: string;
  next: string;
}

const attemptKey = "gongzhi-workplace";

function refusal(text: string): ApiError {
  return new ApiError(0, "workplace.page", text);
}

async function askDingTalk(corpId: string, clientId: string): Promise<string> {
  try {
    return await (await import("./dingTalkCode")).dingTalkCode(corpId, clientId);
  } catch {
    throw refusal(
      "未能从钉钉获取您的身份。请在钉钉中切换至本单位，从工作台或消息打开；如仍失败，请使用账号和密码登录。",
    );
  }
}

/** Exchanges the app's code, or then that of a second factor, for a session. */
async function finish(body: { secret: string; state: string; grant: string; code?: string }) {
  await data(api.POST("/api/v1/workplace/session", { body }));
  // Without the cookie the next page would lead back here for ever.
  return data(api.GET("/api/v1/session")).catch((error: unknown) => {
    throw error instanceof ApiError && error.status === 401
      ? refusal("当前浏览器无法保存登录状态，请改用手机或电脑上的浏览器。")
      : error;
  });
}

/** Signs the user in inside WeCom or DingTalk (钉钉). It tries once, and after a failure only the user can retry. */
export function Component() {
  const [search] = useSearchParams();
  const navigate = useNavigate();
  const client = useQueryClient();
  const app = useWorkplace();
  const state = search.get("state"); // 企业微信 has sent the browser back
  const [attempt] = useState((): Attempt | null =>
    JSON.parse((state !== null && sessionStorage.getItem(attemptKey)) || "null"),
  );
  const next = safeNext(attempt?.next ?? search.get("next"));
  const [coded, setCoded] = useState(false);

  const { mutate, error, isPending } = useMutation({
    mutationFn: async (step: "begin" | "return" | { code: string }) => {
      if (typeof step === "object") {
        return finish({ secret: "-", state: "", grant: "", ...step });
      }
      if (step === "return") {
        return finish({ secret: attempt?.secret ?? "-", state: state ?? "", grant: search.get("code") ?? "" });
      }
      const { secret, url, corp_id = "", client_id = "" } = await data(api.POST("/api/v1/workplace/attempts", {}));
      if (!url) {
        return finish({ secret, state: "", grant: await askDingTalk(corp_id, client_id) });
      }
      sessionStorage.setItem(attemptKey, JSON.stringify({ secret, next } satisfies Attempt));
      window.location.replace(url);
      return undefined;
    },
    onError: (e) => setCoded(e instanceof ApiError && e.code.startsWith("login.code")),
    onSuccess: (me) => {
      if (me) {
        sessionStorage.removeItem(attemptKey);
        client.clear();
        client.setQueryData(keys.me, me);
        notifyOtherTabs();
        navigate(next, { replace: true });
      }
    },
  });
  const started = useRef(false); // a code works once
  useEffect(() => {
    if (!started.current) {
      started.current = true;
      mutate(state === null ? "begin" : "return");
    }
  }, [state, mutate]);

  return (
    <main className="login">
      <section className="login-card stack">
        <h1>{app ? `使用${app.title}登录` : "登录"}</h1>
        <p role="status" style={{ overflowWrap: "anywhere" }}>
          {error ? errorMessage(error) : "正在登录…"}
        </p>
        {coded && (
          <Form<{ code: string }> layout="vertical" requiredMark={false} onFinish={(v) => mutate(v)}>
            <CodeInput name="code" autoFocus size="large" />
            <Button type="primary" htmlType="submit" size="large" block loading={isPending}>
              登录
            </Button>
          </Form>
        )}
        {error && !coded && app && (
          <Button size="large" block onClick={() => mutate("begin")}>
            重试
          </Button>
        )}
        <Link to={`/login?password&next=${encodeURIComponent(next)}`} replace>
          使用账号和密码登录
        </Link>
      </section>
    </main>
  );
}

import { useMutation, useQueryClient } from "@tanstack/react-query";
import { Alert, Button, Form, Input } from "antd";
import { Link, useLocation, useNavigate } from "react-router";
import { api, data } from "../../api/client";
import { ApiError, errorMessage } from "../../api/errors";
import { keys } from "../../api/keys";
import { HandbookLink } from "../../components/HandbookLink";
import { Loaded } from "../../components/Loaded";
import { NewPasswordFields } from "../../components/NewPasswordFields";
import { useOverflowWarning } from "../../components/useOverflowWarning";
import { useFounding, useNotice } from "./api";
import { suggestCode } from "./initials";
import "./login.css";

interface Values {
  secret?: string;
  district?: string;
  code?: string;
  name: string;
  login: string;
  new: string;
}

/** The one-time page on which the district and its first administrator are created. */
export function Component() {
  useOverflowWarning();
  const founding = useFounding();
  return (
    <main className="login">
      <section className="login-card start-card stack" aria-labelledby="start-title">
        <h1 id="start-title">启用共治</h1>
        <Loaded query={founding}>
          {({ open, insecure, has_units }) => {
            if (!open) {
              return (
                <p>
                  本系统已启用，该网址已失效。请<Link to="/login">使用账号登录</Link>。
                </p>
              );
            }
            return insecure ? <Insecure /> : <FoundingForm hasUnits={Boolean(has_units)} />;
          }}
        </Loaded>
      </section>
    </main>
  );
}

function Insecure() {
  return (
    <Alert
      type="warning"
      showIcon
      title="当前连接未加密，无法设置密码"
      description={
        <>
          请在服务器上通过 127.0.0.1 打开该网址，或请运维人员先配置
          <HandbookLink page="install#https-代理">HTTPS 代理</HandbookLink>，再通过 https:// 开头的地址打开。
        </>
      }
    />
  );
}

function FoundingForm({ hasUnits }: { hasUnits: boolean }) {
  const [form] = Form.useForm<Values>();
  const client = useQueryClient();
  const navigate = useNavigate();
  const secret = useLocation().hash.slice(1);
  const notice = useNotice().data;
  const found = useMutation({
    mutationFn: async (v: Values) => {
      const login = v.login.trim().toLowerCase();
      await api.POST("/api/v1/founding", {
        body: {
          secret: v.secret ?? secret,
          ...(v.district && v.code && { district: { name: v.district, code: v.code } }),
          user: { id: login, name: v.name, password: v.new },
        },
      });
      return data(api.POST("/api/v1/session", { body: { login, password: v.new, notice: notice?.version } }));
    },
    onSuccess: (me) => {
      client.clear();
      client.setQueryData(keys.me, me);
      navigate("/admin/setup", { replace: true });
    },
    onError: (error) => {
      if (error instanceof ApiError && error.code === "founding.secret") {
        navigate("/start", { replace: true }); // without the wrong secret, so that the form asks for it
      }
      return client.invalidateQueries(); // the account may exist by now
    },
  });
  const deriveCode = ({ district }: Partial<Values>) => {
    if (district !== undefined && !form.isFieldTouched("code")) {
      form.setFields([{ name: "code", value: suggestCode(district), errors: [] }]);
    }
  };
  return (
    <Form
      form={form}
      layout="vertical"
      requiredMark={false}
      onValuesChange={deriveCode}
      onFinish={(v) => found.mutate(v)}
    >
      {!secret && (
        <Form.Item
          name="secret"
          label="启用码"
          extra={
            <>
              即程序启动时显示的网址中 # 之后的部分。
              <HandbookLink page="accounts#第一个管理员">获取方法</HandbookLink>
            </>
          }
          rules={[{ required: true, message: "请填写启用码" }]}
        >
          <Input autoComplete="off" maxLength={100} />
        </Form.Item>
      )}
      {!hasUnits && (
        <div className="start-pair">
          <Form.Item
            name="district"
            label="区名称"
            extra="街道单独使用时，请填写街道名称"
            rules={[{ required: true, whitespace: true, message: "请填写名称" }]}
          >
            <Input autoFocus maxLength={80} placeholder="如：青岚区" />
          </Form.Item>
          <Form.Item
            name="code"
            label="办件编号前缀"
            extra="创建后不可修改"
            rules={[{ required: true, pattern: /^[A-Za-z0-9]+$/, message: "请填写字母或数字" }]}
          >
            <Input maxLength={8} placeholder="如：QL" />
          </Form.Item>
        </div>
      )}
      <div className="start-pair">
        <Form.Item
          name="name"
          label="您的姓名"
          extra="您将成为首位系统管理员"
          rules={[{ required: true, whitespace: true, message: "请填写姓名" }]}
        >
          <Input autoComplete="name" maxLength={50} />
        </Form.Item>
        <Form.Item
          name="login"
          label="账号"
          extra="手机号或姓名拼音"
          rules={[{ required: true, pattern: /^\s*[a-z0-9][a-z0-9._-]+\s*$/i, message: "请填写至少两位字母或数字" }]}
        >
          <Input autoComplete="username" maxLength={64} />
        </Form.Item>
      </div>
      <NewPasswordFields label="密码" />
      <p className="login-error" role="alert">
        {found.error ? errorMessage(found.error) : ""}
      </p>
      <Button type="primary" htmlType="submit" size="large" block loading={found.isPending}>
        创建并登录
      </Button>
      {notice && <p className="muted login-note">{notice.text}</p>}
    </Form>
  );
}

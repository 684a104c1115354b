import { Button, Form, Select } from "antd";
import { useState } from "react";
import { api, data, once } from "../../api/client";
import { CreateModal } from "../../components/CreateModal";
import { longMoment } from "../../lib/dates";
import { type System, systemsKey } from "./api";
import type { Secret } from "./SecretDialog";
import { WriteButton } from "./WriteButton";

const lifetimes = [1, 7, 30, 90, 180, 365];

/** Lists, issues and revokes the API tokens of a service account. */
export function Tokens({ of, onSecret }: { of: System; onSecret: (secret: Secret) => void }) {
  const [issuing, setIssuing] = useState(false);
  const issue = async (body: { days: number }) => {
    const made = await data(
      api.POST("/api/v1/service-accounts/{code}/tokens", { params: { path: { code: of.code } }, body }),
    );
    onSecret({
      title: `「${of.name}」的令牌`,
      text: made.token,
      hint: `请以安全方式交给对方系统的运维人员，请勿发至群聊。有效期至 ${longMoment(made.expires)}。如有遗失，请吊销后重新签发。`,
    });
  };
  const revoke = async (id: string) => {
    await api.DELETE("/api/v1/service-accounts/{code}/tokens/{id}", {
      params: { header: once(), path: { code: of.code, id } },
    });
    return "已吊销";
  };
  return (
    <section aria-label={`${of.name}的令牌`}>
      <div className="system-bar">
        <h3>令牌</h3>
        {of.may.issue && !of.disabled && (
          <Button size="small" onClick={() => setIssuing(true)}>
            签发令牌
          </Button>
        )}
      </div>
      {!of.may.issue && (
        <p className="muted">令牌由负责人{of.responsible_name}登录后，在「我的账号」的「对接系统」中签发。</p>
      )}
      <ul>
        {of.tokens.map((t) => (
          <li key={t.id} className="system-line">
            <div>
              <p>
                <span className={t.valid ? "tag tag-accent" : "tag tag-grey"}>
                  {t.valid ? "有效" : t.revoked ? "已吊销" : "已到期"}
                </span>{" "}
                尾号 <code>{t.hint}</code>，
                {t.revoked ? `${longMoment(t.revoked)} 吊销` : `有效期至 ${longMoment(t.expires)}`}
              </p>
              <p className="muted">
                {t.issuer_name} {longMoment(t.issued)} 签发 ·{" "}
                {t.used ? `最近使用 ${longMoment(t.used)}，来源地址 ${t.used_from}` : "尚未使用"}
              </p>
            </div>
            {t.valid && of.may.operate && (
              <WriteButton
                label="吊销"
                danger
                confirm="吊销后，使用该令牌的请求将立即被拒绝，且不可恢复。"
                write={() => revoke(t.id)}
              />
            )}
          </li>
        ))}
      </ul>
      {issuing && (
        <CreateModal
          open
          title="签发令牌"
          submit="签发"
          initial={{ days: 90 }}
          create={issue}
          list={systemsKey}
          onClose={() => setIssuing(false)}
        >
          <Form.Item
            name="days"
            label="有效期"
            extra="可同时持有两个有效令牌。请先签发新令牌，待对方更换后再吊销旧令牌。"
          >
            <Select options={lifetimes.map((value) => ({ value, label: `${value} 天` }))} />
          </Form.Item>
        </CreateModal>
      )}
    </section>
  );
}

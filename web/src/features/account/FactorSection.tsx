import { useQueryClient } from "@tanstack/react-query";
import { Button } from "antd";
import { api, data, once } from "../../api/client";
import { keys } from "../../api/keys";
import type { Factor } from "../../api/types";
import { useButtonMutation } from "../../api/useWrite";
import { ConfirmRemoval } from "../../components/ConfirmRemoval";
import { Loaded } from "../../components/Loaded";
import { useRead } from "../../components/useRead";
import { dayOf, longDay } from "../../lib/dates";
import { FactorSetup } from "./FactorSetup";
import { RecoveryCodes } from "./RecoveryCodes";

/** Shows whether the user has a second factor, and sets it up, renews or removes it. */
export function FactorSection() {
  const client = useQueryClient();
  const query = useRead(keys.factor, () => api.GET("/api/v1/me/factor"));
  const reload = () => client.invalidateQueries({ queryKey: keys.factor });
  return (
    <section className="panel panel-pad stack" aria-labelledby="factor-title">
      <h2 id="factor-title">动态口令</h2>
      <Loaded query={query} rows={2}>
        {(factor) => (factor.on ? <InUse factor={factor} reload={reload} /> : <Absent reload={reload} />)}
      </Loaded>
    </section>
  );
}

function Absent({ reload }: { reload: () => void }) {
  return (
    <FactorSetup onDone={reload}>
      <p>未启用。启用后，登录时除密码外，还须输入手机上的 6 位动态口令（每 30 秒更新），可防止密码泄露后账号被冒用。</p>
    </FactorSetup>
  );
}

function InUse({ factor, reload }: { factor: Factor; reload: () => void }) {
  const drop = useButtonMutation({
    mutationFn: () => api.DELETE("/api/v1/me/factor", { params: { header: once() } }),
    onSuccess: reload,
  });
  const renew = useButtonMutation({ mutationFn: () => data(api.POST("/api/v1/me/factor/recoveries")) });
  if (renew.data) {
    return (
      <RecoveryCodes
        codes={renew.data.codes}
        onDone={() => {
          renew.reset();
          reload();
        }}
      />
    );
  }
  return (
    <>
      <p>
        {factor.since ? `${longDay(dayOf(factor.since))}启用，` : "已启用，"}恢复码剩余 {factor.recoveries} 个。
        {factor.needed && "您的岗位必须使用动态口令。"}
      </p>
      <div className="row">
        <Button loading={renew.isPending} onClick={() => renew.mutate()}>
          重新生成恢复码
        </Button>
        {!factor.needed && (
          <ConfirmRemoval
            title="停用动态口令"
            description="停用后，仅凭密码即可登录。"
            okText="停用"
            onConfirm={() => drop.mutate()}
          >
            <Button danger loading={drop.isPending}>
              停用
            </Button>
          </ConfirmRemoval>
        )}
      </div>
      <FactorSetup again onDone={reload} />
    </>
  );
}

import { ArrowRightOutlined, LoadingOutlined } from "@ant-design/icons";
import { Button, Modal } from "antd";
import { useState } from "react";
import { Link } from "react-router";
import type { DemoAccount, RemindedCase } from "../../api/types";
import { SiteFooter } from "../../components/SiteFooter";
import { useNextPage } from "../../features/login/useNextPage";
import { withBase } from "../../lib/base";
import { AccountList } from "./AccountList";
import { entrances, leader } from "./entrances";
import { JumpOutcome } from "./JumpOutcome";
import { useEnter } from "./useEnter";
import "./demo.css";
import "./welcome.css";

const example: RemindedCase[] = [
  { case: "1", rung: "red", title: "个体经营户名录复核", who: "示例-钱二", reminders: 1 },
  { case: "2", rung: "due", title: "防诈骗宣传册印刷", who: "示例-邵街", reminders: 1 },
  { case: "3", rung: "due", title: "小区南门外路面破损", who: "示例-金街", reminders: 1 },
  { case: "4", rung: "yellow", title: "健康步道标识选点", who: "示例-陶槐", reminders: 1 },
  { case: "5", rung: "yellow", title: "托育需求问卷", who: "示例-赵三", reminders: 1 },
];

/** The first page of the fictional district: what the product does, and a way into each of its uses. */
export default function Welcome({ accounts }: { accounts: DemoAccount[] }) {
  const next = useNextPage();
  const enter = useEnter();
  const [listing, setListing] = useState(false);
  const entering = enter.isPending ? enter.variables.login : undefined;
  const preparing = accounts.some((a) => a.busy);

  return (
    <main className="login welcome">
      <div className="welcome-main">
        <p className="welcome-brand">
          <span className="brand-mark" aria-hidden>
            共
          </span>
          <b>共治</b> <span className="muted">Gongzhi</span> <span className="tag tag-grey">演练 Demo</span>
        </p>
        <h1>
          <span>在线办理基层审批、表决、换届和采购，</span>
          <span>到期自动提醒，卡在哪里一目了然。</span>
        </h1>
        <p lang="en" className="welcome-english muted">
          Gongzhi runs local approvals, polls, elections and purchases, sends its own reminders, and shows what is
          stuck.
        </p>
        {preparing && (
          <p className="tag-yellow welcome-busy" role="status">
            正在生成演示数据，约需半分钟。<span lang="en">The demo is getting ready.</span>
          </p>
        )}
        {entrances.map(({ title, english, Icon, ...entry }) => (
          <button
            type="button"
            key={title}
            className="welcome-entrance"
            disabled={preparing || enter.isPending}
            onClick={() => enter.mutate(entry)}
          >
            <Icon aria-hidden className="welcome-icon" />
            <span>
              <b>{title}</b>
              <span lang="en" className="muted">
                {english}
              </span>
            </span>
            {entering === entry.login ? <LoadingOutlined aria-hidden /> : <ArrowRightOutlined aria-hidden />}
          </button>
        ))}
        <div className="welcome-more">
          <Button type="link" disabled={preparing} onClick={() => enter.mutate(leader)}>
            以领导身份查看 As a leader
          </Button>
          <a href={withBase("/bs")}>居民报事 As a resident</a>
          <Button type="link" onClick={() => setListing(true)}>
            全部 {accounts.length} 个账号 All accounts
          </Button>
          <Link to={`/login?password&next=${encodeURIComponent(next)}`}>密码登录 Password</Link>
        </div>
        <p className="muted">人员和单位均为虚构 All fictional</p>
        <SiteFooter />
      </div>
      <div className="welcome-picture" aria-hidden inert>
        <p>
          <b>快进之后（示例）</b> What you see after skipping ahead
        </p>
        <div className="demo-note">
          <JumpOutcome days={1} cases={example} english />
        </div>
      </div>
      <Modal title="演示账号" open={listing} footer={null} onCancel={() => setListing(false)}>
        <AccountList accounts={accounts} busy={entering} onPick={(login) => enter.mutate({ login, to: next })} />
      </Modal>
    </main>
  );
}

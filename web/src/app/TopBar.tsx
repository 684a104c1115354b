import { DownOutlined, ReadOutlined, SearchOutlined } from "@ant-design/icons";
import { useQuery } from "@tanstack/react-query";
import { App, Button, Dropdown, Input, type InputRef, type MenuProps } from "antd";
import { useEffect, useRef, useState } from "react";
import { Link, useNavigate } from "react-router";
import { api, data } from "../api/client";
import { errorMessage } from "../api/errors";
import { keys } from "../api/keys";
import type { Me } from "../api/types";
import { HandbookLink } from "../components/HandbookLink";
import { PlainForm } from "../components/PlainForm";
import { Inbox } from "../features/inbox/Inbox";
import { isTyping } from "../lib/keyboard";
import { appointments } from "../lib/posts";
import { DemoClock } from "./DemoClock";
import { useMe, useSignOut, useSwitchPost } from "./session";

export function TopBar() {
  return (
    <header className="top">
      <Link to="/desk" className="brand" aria-label="共治，返回工作台">
        <span className="brand-mark" aria-hidden>
          共
        </span>
        <span className="brand-name">共治</span>
      </Link>
      <SearchBox />
      <div className="top-right">
        <DemoClock />
        <HandbookLink className="top-handbook">
          <ReadOutlined aria-hidden /> 手册
        </HandbookLink>
        <Inbox counts={useCounts().data} />
        <PostMenu />
      </div>
    </header>
  );
}

function SearchBox() {
  const navigate = useNavigate();
  const [text, setText] = useState("");
  const field = useRef<InputRef>(null);
  useEffect(() => {
    const press = (e: KeyboardEvent) => {
      if (e.key === "/" && !e.ctrlKey && !e.metaKey && !e.altKey && !isTyping(e)) {
        e.preventDefault();
        field.current?.focus();
      }
    };
    document.addEventListener("keydown", press);
    return () => document.removeEventListener("keydown", press);
  }, []);
  return (
    <search className="top-search">
      <PlainForm onSubmit={() => navigate(text.trim() ? `/cases?text=${encodeURIComponent(text.trim())}` : "/cases")}>
        <Input
          ref={field}
          title="按 / 键快速查找"
          value={text}
          onChange={(e) => setText(e.target.value)}
          prefix={<SearchOutlined aria-hidden />}
          placeholder="按编号、标题、人员、单位查找办件"
          aria-label="查找办件"
          allowClear
          maxLength={100}
        />
      </PlainForm>
    </search>
  );
}

export function useCounts() {
  const me = useMe();
  return useQuery({
    queryKey: keys.counts,
    queryFn: () => data(api.GET("/api/v1/tasks/counts")),
    placeholderData: me.counts,
    refetchInterval: 60_000,
  });
}

/** The user's posts and account. The preferred post is used where several posts fit. */
function PostMenu() {
  const me = useMe();
  const navigate = useNavigate();
  const { message } = App.useApp();
  const switchPost = useSwitchPost();
  const signOut = useSignOut();

  const posts = appointments(me.posts);
  const isActive = (p: Me["active"]) => p.unit === me.active.unit && p.role_name === me.active.role_name;

  const go = async (id: string) => {
    try {
      await switchPost(id);
      navigate("/desk");
    } catch (error) {
      message.warning(errorMessage(error));
    }
  };
  const items: MenuProps["items"] = [
    {
      type: "group",
      key: "posts",
      label: posts.length > 1 ? "我的岗位（办理时无需切换）" : "我的岗位",
      children: posts.map((p) => ({
        key: `post:${p.id}`,
        label: `${p.unit_name} · ${p.role_name}${isActive(p) && posts.length > 1 ? "（常用）" : ""}`,
        disabled: isActive(p),
        onClick: () => go(p.id),
      })),
    },
    ...(me.represents.length > 0
      ? [
          {
            type: "group" as const,
            key: "represents",
            label: "受托代理",
            children: me.represents.map((r) => ({
              key: `for:${r.user}`,
              label: `代 ${r.name}，至 ${r.until}`,
              disabled: true,
            })),
          },
        ]
      : []),
    { type: "divider" },
    { key: "delegations", label: "委托授权", onClick: () => navigate("/delegations") },
    { key: "notify", label: "通知设置", onClick: () => navigate("/account/notify") },
    { key: "account", label: "我的账号", onClick: () => navigate("/account") },
    { key: "feedback", label: "投诉建议", onClick: () => navigate("/feedback") },
    { key: "out", label: "退出登录", onClick: () => void signOut() },
  ];
  return (
    <Dropdown menu={{ items }} trigger={["click"]} placement="bottomRight">
      <Button
        type="text"
        className="who"
        aria-label={`${me.user.name}，${me.active.unit_name} ${me.active.role_name}，打开菜单`}
      >
        <span className="who-text">
          <span className="who-name">{me.user.name}</span>
          <span className="who-post">
            {me.active.unit_name} · {me.active.role_name}
            {posts.length > 1 && ` 等 ${posts.length} 个岗位`}
          </span>
        </span>
        <DownOutlined aria-hidden />
      </Button>
    </Dropdown>
  );
}

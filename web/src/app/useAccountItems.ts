import { App, type MenuProps } from "antd";
import { useNavigate } from "react-router";
import { errorMessage } from "../api/errors";
import type { Me } from "../api/types";
import { appointments } from "../lib/posts";
import { useMe, useSignOut, useSwitchPost } from "./session";

/** The menu items for the user's posts and account. The preferred post is used where several posts fit. */
export function useAccountItems(): NonNullable<MenuProps["items"]> {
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

  return [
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
}

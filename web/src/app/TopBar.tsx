import { DownOutlined, ReadOutlined, SearchOutlined } from "@ant-design/icons";
import { useQuery } from "@tanstack/react-query";
import { Button, Dropdown, Input, type InputRef } from "antd";
import { useEffect, useRef, useState } from "react";
import { Link, useNavigate } from "react-router";
import { api, data } from "../api/client";
import { keys } from "../api/keys";
import { HandbookLink } from "../components/HandbookLink";
import { Avatar } from "../components/Person";
import { PlainForm } from "../components/PlainForm";
import { useIsNarrow } from "../components/useIsNarrow";
import { Inbox } from "../features/inbox/Inbox";
import { isTyping } from "../lib/keyboard";
import { appointments } from "../lib/posts";
import { DemoClock } from "./demo/DemoClock";
import { useMe } from "./session";
import { useAccountItems } from "./useAccountItems";

/** The bar above every page. On a phone the bottom bar has its links, and only the demo's clock stays. */
export function TopBar() {
  const counts = useCounts().data;
  if (useIsNarrow()) {
    return (
      <header className="top">
        <DemoClock />
      </header>
    );
  }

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
        <Inbox counts={counts} />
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

function PostMenu() {
  const me = useMe();
  const items = useAccountItems();
  const posts = appointments(me.posts);
  return (
    <Dropdown menu={{ items }} trigger={["click"]} placement="bottomRight">
      <Button
        type="text"
        className="who"
        aria-label={`${me.user.name}，${me.active.unit_name} ${me.active.role_name}，打开菜单`}
      >
        <Avatar name={me.user.name} />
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

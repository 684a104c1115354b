import { useQuery } from "@tanstack/react-query";
import { Select } from "antd";
import { useState } from "react";
import { Link } from "react-router";
import { api, data } from "../../api/client";
import { keys } from "../../api/keys";
import { useDebounced } from "../../lib/useDebounced";

interface Props {
  id?: string;
  value?: string;
  onChange?: (user: string) => void;
}

/** Selects an account of the administrator's area, also one that has no post yet. */
export function AccountSelect(props: Props) {
  const [typed, setTyped] = useState("");
  const text = useDebounced(typed.trim().slice(0, 50), 300);
  const query = useQuery({
    queryKey: [...keys.users(text), "choice"],
    queryFn: () => data(api.GET("/api/v1/users", { params: { query: { ...(text && { text }), limit: 30 } } })),
    placeholderData: (old) => old,
  });
  return (
    <Select
      {...props}
      loading={query.isFetching}
      placeholder="输入姓名、账号或单位查找"
      showSearch={{ filterOption: false, onSearch: setTyped }}
      notFoundContent={<Link to="/admin/users">没有找到。去新建账号</Link>}
      options={query.data
        ?.filter((p) => !p.disabled)
        .map((p) => ({ value: p.user, label: `${p.name}（${p.user}）${p.posts.at(-1)?.unit_name ?? ""}` }))}
    />
  );
}

import { SearchOutlined } from "@ant-design/icons";
import { Button, Input } from "antd";
import { useState } from "react";
import type { DemoAccount } from "../../api/types";

interface Props {
  accounts: DemoAccount[];
  /** The login that is being signed in. */
  busy?: string;
  onPick: (login: string) => void;
}

/** The people of the fictional district, to be found by name, unit or post. */
export function AccountList({ accounts, busy, onPick }: Props) {
  const [text, setText] = useState("");
  const words = text.toLowerCase().split(/\s+/);
  const found = accounts.filter((a) => {
    const about = `${a.login} ${a.name} ${a.unit_name} ${a.role_name}`.toLowerCase();
    return words.every((word) => about.includes(word));
  });

  return (
    <div className="stack">
      <Input
        prefix={<SearchOutlined aria-hidden />}
        placeholder="按姓名、单位、岗位查找，如：统计局"
        aria-label="查找演示账号"
        value={text}
        onChange={(e) => setText(e.target.value)}
        allowClear
      />
      <ul className="demo-accounts">
        {found.map((a) => (
          <li key={a.login}>
            <Button
              block
              type="text"
              className="demo-account"
              disabled={busy === a.login}
              onClick={() => onPick(a.login)}
            >
              <b>{a.unit_name}</b>
              <span>{a.role_name}</span>
              <span>{a.name}</span>
            </Button>
          </li>
        ))}
      </ul>
      {found.length === 0 && <p className="muted">未找到匹配的账号，请更换关键词。</p>}
    </div>
  );
}

import { DownOutlined, ExclamationCircleOutlined, UpOutlined } from "@ant-design/icons";
import { App, Button, ConfigProvider } from "antd";
import type { ReactNode } from "react";
import { Link } from "react-router";
import { idOf, nameOf, useEditor } from "./context";
import { Fixed, softDisabled } from "./controls";
import { quickFixOf } from "./quickFix";
import type { Definition, Flaw } from "./types";

interface Props {
  name: string;
  no: string;
  /** A short name, for where there is little room. */
  title: string;
  words: ReactNode;
  details?: string[];
  /** Emphasises a step in which a person acts. */
  strong?: boolean;
  fixed?: boolean;
  up?: () => void;
  down?: () => void;
  /** Absent if the item cannot be removed. */
  remove?: (d: Definition) => Definition;
  tools?: ReactNode;
  children: ReactNode;
}

/** A step, field or deadline in the procedure editor. It shows a summary with any errors, and expands to its form. */
export function Item({
  name,
  no,
  title,
  words,
  details = [],
  strong,
  fixed,
  up,
  down,
  remove,
  tools,
  children,
}: Props) {
  const { proof, opened, open, edit, readOnly } = useEditor();
  const { message } = App.useApp();
  const flaws = proof?.flaws.filter((f) => nameOf(f) === name) ?? [];
  const notes = [...flaws, ...(proof?.warnings.filter((w) => nameOf(w) === name) ?? [])];
  const isOpen = opened === name;
  const Arrow = isOpen ? UpOutlined : DownOutlined;
  const marks = [strong && "def-strong", isOpen && "def-open", flaws.length > 0 && "def-flawed"];
  return (
    <div id={idOf(name)} className={["def-item", ...marks].filter(Boolean).join(" ")}>
      <button type="button" className="def-head" aria-expanded={isOpen} onClick={() => open(isOpen ? undefined : name)}>
        <span className="def-no num">{no}</span>
        <span className="def-words">
          <span>
            {words} {fixed && <Fixed />}
          </span>
          {!isOpen &&
            [...new Set(details)].map((text) => (
              <span key={text} className="def-detail">
                {text}
              </span>
            ))}
        </span>
        <Arrow aria-hidden />
      </button>
      {isOpen && (
        <ConfigProvider componentDisabled={readOnly}>
          <div className="def-form def-body">{children}</div>
        </ConfigProvider>
      )}
      {/* Errors are below the inputs, so that the inputs do not move when errors appear during typing. */}
      {notes.length > 0 && (
        <ul className="def-own-flaws">
          {notes.map((f) => (
            <li key={f.message}>
              <ExclamationCircleOutlined aria-hidden /> {flaws.includes(f) ? f.message : `提醒：${f.message}`}{" "}
              <QuickFixButton flaw={f} />
            </li>
          ))}
        </ul>
      )}
      {isOpen && !readOnly && (
        <div className="def-foot">
          <Button size="small" {...softDisabled(up)}>
            上移
          </Button>
          <Button size="small" {...softDisabled(down)}>
            下移
          </Button>
          {tools}
          {remove && (
            <Button
              size="small"
              danger
              className="def-last"
              onClick={(e) => {
                e.currentTarget.closest<HTMLElement>("[role=tabpanel]")?.focus({ preventScroll: true });
                edit(remove);
                void message.info(`已删除「${title}」，可以撤销。`);
              }}
            >
              删除
            </Button>
          )}
        </div>
      )}
    </div>
  );
}

export function QuickFixButton({ flaw }: { flaw: Flaw }) {
  const { d, edit, readOnly } = useEditor();
  if (flaw.code === "seat.vacant" && !readOnly) {
    return <Link to="/admin/users">设置任职</Link>;
  }
  const mend = readOnly ? undefined : quickFixOf(d, flaw);
  return mend ? (
    <Button size="small" className="def-mend" onClick={() => edit(() => mend.mended)}>
      {mend.label}
    </Button>
  ) : null;
}

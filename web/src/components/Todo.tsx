import type { ReactNode } from "react";

interface Props {
  title: string;
  tag?: ReactNode;
  note?: ReactNode;
  className?: string;
  /** The button that does it. */
  children?: ReactNode;
}

/** One item in the list of what the user has to do in a case (待您办理). */
export function Todo({ title, tag, note, className = "", children }: Props) {
  return (
    <li className={`todo ${className}`}>
      <div>
        <p>
          <strong>{title}</strong> {tag}
        </p>
        {note && <p className="todo-note">{note}</p>}
      </div>
      {children}
    </li>
  );
}

import { Button } from "antd";
import { type ReactNode, useEffect, useRef } from "react";

/** A section below a flow chart. When it opens, its heading is scrolled into view. */
export function Below({ label, onClose, children }: { label: string; onClose?: () => void; children: ReactNode }) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    heading.current?.scrollIntoView({ block: "nearest" });
  }, []);
  return (
    <section className="flow-part" aria-label={label}>
      <div className="flow-part-head">
        <h2 ref={heading}>{label}</h2>
        {onClose && (
          <Button type="link" size="small" onClick={onClose}>
            返回流程图
          </Button>
        )}
      </div>
      {children}
    </section>
  );
}

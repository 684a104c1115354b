import { type ReactNode, useEffect, useRef } from "react";

/** A section below a picture. When it opens, its heading is brought onto the screen. */
export function Below({ label, children }: { label: string; children: ReactNode }) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    heading.current?.scrollIntoView({ block: "nearest" });
  }, []);
  return (
    <section className="flow-part" aria-label={label}>
      <h2 ref={heading}>{label}</h2>
      {children}
    </section>
  );
}

import { type ReactNode, useId } from "react";
import { PublicMark } from "./PublicMark";

/** The label of a field, and whether the server refuses the form without it. */
export interface Labelled {
  label: string;
  needed?: boolean;
}

/** The label of a field for free text, which may reach the public. */
export interface LabelledText extends Labelled {
  isPublic?: boolean;
}

/** A label above its field. */
export function Field({ label, needed, isPublic, children }: LabelledText & { children: (id: string) => ReactNode }) {
  const id = useId();
  const title = <label htmlFor={id}>{label}</label>;
  return (
    <div className="field">
      {needed ? (
        <div>
          {title} <span className="must">必填</span>
        </div>
      ) : (
        title
      )}
      {children(id)}
      {isPublic && <PublicMark />}
    </div>
  );
}

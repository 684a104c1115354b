import type { ReactNode } from "react";

interface Props {
  title: ReactNode;
  /** The page's one line of help. What needs more belongs in the handbook. */
  help?: ReactNode;
  /** Above the title: the links to the pages that this one is part of. */
  trail?: ReactNode;
  /** The page's buttons, of which at most one is filled. */
  children?: ReactNode;
}

/** The head of a page: its title, one line of help, and its buttons. */
export function PageHead({ title, help, trail, children }: Props) {
  return (
    <div className="page-head">
      <div className="grow">
        {trail && <p className="muted page-trail">{trail}</p>}
        <h1>{title}</h1>
        {help && <p className="muted">{help}</p>}
      </div>
      {children && <div className="page-actions">{children}</div>}
    </div>
  );
}

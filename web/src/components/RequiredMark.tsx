import { createContext, useContext } from "react";

/** The paths that the server's check of the surrounding form has found required, such as people.0.sex. */
export const RequiredPaths = createContext<readonly string[]>([]);

/** The mark 必填 of a field, or of a column if it is given the paths of its cells. */
export function RequiredMark({ of }: { of: string | string[] }) {
  const required = useContext(RequiredPaths);
  return [of].flat().some((path) => required.includes(path)) ? <span className="must">必填</span> : null;
}

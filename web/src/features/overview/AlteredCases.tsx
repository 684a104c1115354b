import { Fragment } from "react";
import { Link } from "react-router";
import type { Performance } from "../../api/types";
import { compact } from "../../lib/filters";

/** How many cases were changed after the fact in the report's period. Each number opens the list of these cases. */
export function AlteredCases({ of: r }: { of: Pick<Performance, "from" | "to" | "kind" | "unit" | "altered"> }) {
  const filter = compact({ altered_from: r.from, altered_to: r.to, kind: r.kind, area: r.unit });
  return (
    <p>
      本期有事后改动的办件：
      {r.altered.map(({ how, title, cases }, i) => (
        <Fragment key={how}>
          {i > 0 && "，"}
          {title}的{" "}
          {cases > 0 ? (
            <Link to={`/cases?${new URLSearchParams({ altered: how, ...filter })}`}>{cases} 件</Link>
          ) : (
            "0 件"
          )}
        </Fragment>
      ))}
      。
    </p>
  );
}

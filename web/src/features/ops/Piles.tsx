import { Button } from "antd";
import { useState } from "react";
import type { Monitor } from "../../api/types";
import { useFilters } from "../../components/useFilters";

const shown = 5;

/** The steps of all procedures at which the most cases are late. Each narrows the table to its cases. */
export function Piles({ piles }: { piles: Monitor["piles"] }) {
  const [search, set] = useFilters();
  const [isOpen, setOpen] = useState(false);
  const chosen = search.get("pile");
  const most = piles[0]?.cases;
  if (!most) {
    return null;
  }
  return (
    <section className="panel ops-piles" aria-label="超期集中的环节">
      {piles
        .filter((pile, n) => isOpen || n < shown || pile.key === chosen)
        .map(({ key, step, procedure, cases }) => (
          <button
            key={key}
            type="button"
            className="ops-pile"
            aria-pressed={key === chosen}
            onClick={() => set({ pile: key === chosen ? undefined : key })}
          >
            <strong>{step}</strong>
            <span className="muted">
              <span className="text-late num">{cases}</span> 件
            </span>
            <span className="muted">{procedure}</span>
            <span className="ops-pile-bar">
              <span style={{ width: `${(100 * cases) / most}%` }} />
            </span>
          </button>
        ))}
      {piles.length > shown && (
        <Button type="link" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {isOpen ? "收起" : `其他 ${piles.length - shown} 个环节`}
        </Button>
      )}
    </section>
  );
}

import { Button } from "antd";
import { Link } from "react-router";
import type { ProcedureCard } from "../../api/types";
import { EmptyState, Loaded } from "../../components/Loaded";
import { useProcedures } from "./api";
import { DraftList } from "./DraftList";
import "./launch.css";

/** Which procedure, and am I ready? */
export function Component() {
  const query = useProcedures();
  return (
    <div className="page">
      <div className="page-head">
        <div className="grow">
          <h1>发起</h1>
          <p className="muted">选择要办理的事项。填写中的内容每隔几秒自动保存为草稿，可以随时离开。</p>
        </div>
      </div>
      <DraftList />
      <Loaded query={query}>
        {(cards) =>
          cards.length === 0 ? (
            <div className="panel">
              <EmptyState title="还没有可以发起的事项" hint="平台启用事项后会列在这里，请联系管理员。" />
            </div>
          ) : (
            <>
              <ul className="procedures">
                {cards
                  .filter((card) => card.may_start)
                  .map((card) => (
                    <ProcedureItem key={card.kind} card={card} />
                  ))}
              </ul>
              <Closed cards={cards.filter((card) => !card.may_start)} />
            </>
          )
        }
      </Loaded>
    </div>
  );
}

function ProcedureItem({ card }: { card: ProcedureCard }) {
  return (
    <li className="panel procedure">
      <h2>{card.name}</h2>
      <p>{card.summary}</p>
      <dl>
        <dt>办理时限</dt>
        <dd>{card.duration}</dd>
        <dt>准备好这些</dt>
        <dd>{card.prepare.length > 0 ? card.prepare.join("、") : "无需准备"}</dd>
        <dt>由谁决定</dt>
        <dd>{card.who_decides.length > 0 ? card.who_decides.join(" → ") : "无需审批"}</dd>
      </dl>
      <Link to={`/launch/${card.kind}`}>
        <Button type="primary">{card.start ?? "填写申请"}</Button>
      </Link>
    </li>
  );
}

/** What others start, and who: one line each, so that one's own stands out. */
function Closed({ cards }: { cards: ProcedureCard[] }) {
  if (cards.length === 0) {
    return null;
  }
  return (
    <section className="panel" aria-labelledby="closed-title">
      <h2 id="closed-title">您现在的岗位不能发起的</h2>
      <ul className="procedures-closed">
        {cards.map((card) => (
          <li key={card.kind}>
            <strong>{card.name}</strong>
            <p>{card.summary}</p>
            <p className="muted">{card.why_not}</p>
          </li>
        ))}
      </ul>
    </section>
  );
}

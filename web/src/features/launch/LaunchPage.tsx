import { SearchOutlined } from "@ant-design/icons";
import { Input } from "antd";
import { type CSSProperties, useState } from "react";
import { Link } from "react-router";
import { useProcedures } from "../../api/procedures";
import type { ProcedureCard } from "../../api/types";
import { EmptyState, Loaded } from "../../components/Loaded";
import { PageHead } from "../../components/PageHead";
import { ProcedureIcon } from "../../components/ProcedureIcon";
import { DraftList } from "./DraftList";
import { grouped, mainGroup, phraseOf } from "./groups";
import "./launch.css";

/** The catalogue of procedures, as tiles in groups, with a search. */
export function Component() {
  const query = useProcedures();
  const [text, setText] = useState("");
  const search = text.trim();
  return (
    <div className="page">
      <PageHead title="发起事项">
        <Input
          allowClear
          className="launch-search"
          maxLength={100}
          prefix={<SearchOutlined aria-hidden />}
          placeholder="查找事项，如：表决"
          aria-label="查找事项"
          value={text}
          onChange={(e) => setText(e.target.value)}
        />
      </PageHead>
      {!search && <DraftList />}
      <Loaded query={query}>{(cards) => <Catalogue cards={cards.map(closeIfUnused)} search={search} />}</Loaded>
    </div>
  );
}

/** A procedure that the district has switched off is not offered. Its form still opens from a draft or a running case. */
function closeIfUnused(card: ProcedureCard): ProcedureCard {
  const why = "本区尚未开通。如需使用，请联系系统管理员在「开始使用」中开通。";
  return card.unused ? { ...card, may_start: false, why_not: why } : card;
}

function Catalogue({ cards, search }: { cards: ProcedureCard[]; search: string }) {
  const own = cards.filter((card) => card.may_start);
  const groups = grouped(own, search);
  const closed = grouped(
    cards.filter((card) => !card.may_start),
    search,
  ).flatMap((group) => group.cards);
  return (
    <>
      <div className="launch-groups">
        {groups.map((group) => (
          <section
            key={group.title}
            className="launch-group"
            style={sizeOf(group.title, group.cards.length)}
            aria-label={group.title}
          >
            {group.title !== mainGroup && <h2>{group.title}</h2>}
            <ul className="tiles">
              {group.cards.map((card) => (
                <Tile key={card.kind} card={card} isMain={group.title === mainGroup} />
              ))}
            </ul>
          </section>
        ))}
      </div>
      {groups.length === 0 && (
        <div className="panel">
          {search ? (
            <EmptyState title={`可发起的事项中未找到「${search}」`} hint="请更换关键字，或清空搜索条件查看全部事项。" />
          ) : (
            <EmptyState title="本岗位暂无可发起的事项" hint="如需发起，请联系系统管理员开通事项或任命相应岗位。" />
          )}
        </div>
      )}
      <p className="muted">询问、质疑、申诉和认定无效，请在相关的采购或选举办件中发起。</p>
      <Closed cards={closed} open={search !== ""} />
    </>
  );
}

/** Gives a group the width of its tiles, so that small groups share a row. The main group has a row of its own. */
function sizeOf(title: string, tiles: number): CSSProperties {
  return { flexGrow: tiles, flexBasis: title === mainGroup ? "100%" : tiles * 248 - 12 };
}

function Tile({ card, isMain }: { card: ProcedureCard; isMain: boolean }) {
  return (
    <li>
      <Link to={`/launch/${card.kind}`} className={isMain ? "panel tile tile-main" : "panel tile"} title={card.summary}>
        <ProcedureIcon kind={card.kind} tone={isMain ? "solid" : "pale"} />
        <span>
          <strong>{card.name}</strong>
          <span className="muted">{phraseOf(card)}</span>
        </span>
      </Link>
    </li>
  );
}

/** The procedures that others start, and who: folded unless a search finds them. */
function Closed({ cards, open }: { cards: ProcedureCard[]; open: boolean }) {
  if (cards.length === 0) {
    return null;
  }
  return (
    <details className="procedures-closed" open={open}>
      <summary>本岗位无法发起的事项（{cards.length} 项）</summary>
      <ul>
        {cards.map((card) => (
          <li key={card.kind}>
            <strong>{card.name}</strong>
            <p className="muted">{card.why_not}</p>
          </li>
        ))}
      </ul>
    </details>
  );
}

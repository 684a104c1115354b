import { SearchOutlined } from "@ant-design/icons";
import { useQuery } from "@tanstack/react-query";
import { Input } from "antd";
import { useState } from "react";
import { Link } from "react-router";
import { api, data } from "../../api/client";
import { keys } from "../../api/keys";
import { useProcedures } from "../../api/procedures";
import type { ProcedureCard } from "../../api/types";
import { LinkButton } from "../../components/LinkButton";
import { EmptyState, Loaded } from "../../components/Loaded";
import { Pair } from "../../components/Pair";
import { DraftList } from "./DraftList";
import { grouped, recent } from "./groups";
import "./launch.css";

/** The catalogue of procedures, with search, groups and those used last. */
export function Component() {
  const query = useProcedures();
  const [text, setText] = useState("");
  const search = text.trim();
  return (
    <div className="page">
      <div className="page-head">
        <div className="grow">
          <h1>发起事项</h1>
          <p className="muted">选择要办理的事项。填写中的内容自动保存为草稿。</p>
        </div>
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
      </div>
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
      {!search && <Recent cards={own} />}
      {groups.map((group) => (
        <section key={group.title} className="launch-group" aria-label={group.title}>
          <h2>{group.title}</h2>
          <ul className="procedures">
            {group.cards.map((card) => (
              <ProcedureItem key={card.kind} card={card} />
            ))}
          </ul>
        </section>
      ))}
      {groups.length === 0 && (
        <div className="panel">
          {search ? (
            <EmptyState title={`可发起的事项中未找到「${search}」`} hint="请更换关键字，或清空搜索条件查看全部事项。" />
          ) : (
            <EmptyState title="本岗位暂无可发起的事项" hint="如需发起，请联系系统管理员开通事项或任命相应岗位。" />
          )}
        </div>
      )}
      <Closed cards={closed} open={search !== ""} />
    </>
  );
}

function Recent({ cards }: { cards: ProcedureCard[] }) {
  const query = { mine: true, sort: "started", limit: 30 } as const;
  const filed = useQuery({
    queryKey: ["launch", ...keys.cases(query)],
    queryFn: () => data(api.GET("/api/v1/cases", { params: { query } })),
    staleTime: 0,
  });
  const used = recent(cards, filed.data?.items ?? []);
  if (used.length === 0) {
    return null;
  }
  return (
    <nav className="launch-recent" aria-label="最近发起">
      <span className="muted">最近发起</span>
      {used.map((card) => (
        <Link key={card.kind} to={`/launch/${card.kind}`}>
          {card.name}
        </Link>
      ))}
    </nav>
  );
}

function ProcedureItem({ card }: { card: ProcedureCard }) {
  return (
    <li className="panel procedure">
      <details>
        <summary>
          <strong>{card.name}</strong>
          <span className="muted">{card.summary}</span>
        </summary>
        <dl>
          {card.duration && <Pair label="办理时限">{card.duration}</Pair>}
          <Pair label="所需材料">{card.prepare.length > 0 ? card.prepare.join("、") : "无需准备"}</Pair>
          <Pair label="审批方">
            {card.who_decides_depends
              ? `${card.who_decides.join("、")}（视具体条件确定）`
              : card.who_decides.join(" → ") || "无需审批"}
          </Pair>
        </dl>
      </details>
      <LinkButton to={`/launch/${card.kind}`}>{card.start ?? "填写申请"}</LinkButton>
    </li>
  );
}

/** The procedures that others start, and who: folded unless a search finds them. */
function Closed({ cards, open }: { cards: ProcedureCard[]; open: boolean }) {
  if (cards.length === 0) {
    return null;
  }
  return (
    <details className="panel procedures-closed" open={open}>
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

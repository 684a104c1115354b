import { Button } from "antd";
import { useState } from "react";
import type { CountSheetView, ElectionBallot } from "../../api/types";
import { useMe } from "../../app/session";
import { ClosePolls, EarlyClose } from "./ClosePolls";
import { hostOf } from "./mixing";
import { PollsOpen } from "./PollsOpen";
import { SheetForm } from "./SheetForm";
import { sheetDraft } from "./sheetDraft";

interface Props {
  number: string;
  ballot: ElectionBallot;
  may: boolean;
}

/**
 * The count sheets of the polling stations. Two people enter each independently, and learn which lines differ but never
 * the other's figures.
 */
export function CountSheets({ number, ballot, may: allowed }: Props) {
  const me = useMe();
  const [station, setStation] = useState(
    () => ballot.sheets.find((s) => !s.agreed && sheetDraft(me.user.id, number, ballot, s.station).read())?.station,
  );
  const may = allowed && !ballot.polling;
  const open = ballot.sheets.find((s) => s.station === station);
  return (
    <>
      {ballot.polling && ballot.closes && <PollsOpen closes={ballot.closes} />}
      {ballot.polling && allowed && <ClosePolls number={number} ballot={ballot} />}
      <EarlyClose number={number} ballot={ballot} />
      {ballot.recount && (
        <p>
          {ballot.recount.name}要求重新清点{ballot.recount.stations.join("、")}，其余投票站的计票单保留。
        </p>
      )}
      <p className="muted">每个投票站的计票单由两人分别录入，一致后方可计票；双方均无法查看对方的数据。</p>
      <ul className="count-sheets">
        {ballot.sheets.map((s) => (
          <li key={s.station} className="count-sheet">
            <div className="row">
              <strong>{s.station}</strong>
              <Standing of={s} host={hostOf(ballot, s)} />
              {may && isEnterable(s) && <Enter of={s} host={hostOf(ballot, s)} onClick={() => setStation(s.station)} />}
            </div>
            {s.may_second && !s.no_sheet && <p className="muted">可由以下任一人录入：{s.may_second.join("、")}。</p>}
            {s.note && <p className="muted">{s.note}</p>}
            {!s.no_sheet && s.differences && s.differences.length > 0 && <Differences of={s} />}
          </li>
        ))}
      </ul>
      {may && open && isEnterable(open) && (
        <SheetForm
          key={open.station}
          number={number}
          ballot={ballot}
          sheet={open}
          onDone={() => setStation(undefined)}
        />
      )}
    </>
  );
}

/** Whether the user can enter a sheet. One that two people agree on is reopened only by one of them. */
const isEnterable = (s: CountSheetView) => !s.no_sheet && !s.entered_on && (!s.agreed || s.mine !== undefined);

interface SheetProps {
  of: CountSheetView;
  /** The station on whose sheet the box is entered, or is expected. */
  host?: string;
}

function Standing({ of: s, host }: SheetProps) {
  const names = s.entered.map((e) => e.name).join("、");
  if (s.state === "void" || s.state === "suspended") {
    return <span className="tag tag-red">{s.state === "void" ? "无需录入" : "投票中止"}</span>;
  }
  if (s.no_sheet) {
    return <span className="tag tag-yellow">投票结束后录入</span>;
  }
  if (host) {
    return <span className="tag tag-grey">并入{host}的计票单录入</span>;
  }
  if (s.agreed) {
    return <span className="tag tag-accent">{names}已核对一致</span>;
  }
  if (s.entered.length === 2) {
    return <span className="tag tag-red">{names}录入不一致</span>;
  }
  return s.entered.length === 1 ? (
    <span className="tag tag-yellow">{names}已录入，待第二人录入</span>
  ) : (
    <span className="tag tag-grey">尚未录入</span>
  );
}

function Enter({ of: s, host, onClick }: SheetProps & { onClick: () => void }) {
  const me = useMe();
  if (host) {
    return (
      <Button size="small" type="link" onClick={onClick} aria-label={`${s.station}：单独录入（${me.user.name}）`}>
        单独录入
      </Button>
    );
  }
  if (s.entered.length === 2 && !s.mine) {
    return (
      <>
        <span className="muted">请两位录入人对照纸质计票单更正。如录入人无法到场：</span>
        <Button size="small" onClick={onClick} aria-label={`${s.station}：作为第三录入人录入（${me.user.name}）`}>
          作为第三录入人录入
        </Button>
      </>
    );
  }
  return (
    <Button
      size="small"
      onClick={onClick}
      aria-label={`${s.station}：${s.mine ? "更正" : "录入"}计票单（${me.user.name}）`}
    >
      {s.mine ? "更正" : "录入"}
    </Button>
  );
}

function Differences({ of: s }: { of: CountSheetView }) {
  return (
    <div>
      <p className="muted">以下项目不一致，请各自对照纸质计票单核对：</p>
      <ul aria-label={`${s.station}不一致的项目`}>
        {s.differences?.map((d) => (
          <li key={d.what}>{d.what}</li>
        ))}
      </ul>
    </div>
  );
}

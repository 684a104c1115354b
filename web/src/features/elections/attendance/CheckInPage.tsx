import { Alert, Button, Input, type InputRef, Popconfirm, Segmented } from "antd";
import { useEffect, useRef, useState } from "react";
import { Link, useParams, useSearchParams } from "react-router";
import { errorMessage } from "../../../api/errors";
import type { ElectionBallot, ElectionBoard, TableVoter } from "../../../api/types";
import { EmptyState, Loaded } from "../../../components/Loaded";
import { LoadedList } from "../../../components/LoadedList";
import { clockTime } from "../../../lib/dates";
import { useElection } from "../api";
import { useHandOut, useTableVoters } from "./api";
import { isVisitorAt, tableAt } from "./station";
import "./attendance.css";

/** The check-in page of a polling station, made for phones: find the voter and record the ballot paper with one tap. */
export function Component() {
  const { number = "", ballot = "" } = useParams();
  const board = useElection(number);
  return (
    <div className="page table-page">
      <Loaded query={board} rows={6}>
        {(b) => {
          const held = b.ballots.find((o) => o.n === Number(ballot));
          const current = b.ballots.find((o) => !o.result && o.came && o !== held);
          return held?.came && b.may.enter && !held.result ? (
            <Table key={`${b.case.number}/${held.n}`} board={b} ballot={held} />
          ) : (
            <EmptyState
              title="当前无法登记领票"
              hint="投票日当天，由选举委员会、监票人和街道按选民名单登记；计票后不可修改。"
              action={
                current && b.may.enter ? (
                  <Link to={`/elections/${encodeURIComponent(number)}/ballots/${current.n}/voters`}>
                    {current.title}领票登记
                  </Link>
                ) : (
                  <Link to={`/elections/${encodeURIComponent(number)}`}>返回选举页面</Link>
                )
              }
            />
          );
        }}
      </Loaded>
    </div>
  );
}

function Table({ board, ballot }: { board: ElectionBoard; ballot: ElectionBallot }) {
  const { number, title } = board.case;
  const [search, setSearch] = useSearchParams();
  const { choices, station, closed } = tableAt(ballot.sheets, search.get("station"));
  const sheet = ballot.sheets.find((s) => s.station === station);
  const note = sheet?.note;
  const [text, setText] = useState("");
  const [asked, setAsked] = useState("");
  const field = useRef<InputRef>(null);
  useEffect(() => {
    const timer = window.setTimeout(() => setAsked(text.trim()), 200);
    return () => window.clearTimeout(timer);
  }, [text]);
  const found = useTableVoters(number, ballot.n, asked);
  const handOut = useHandOut(number, ballot.n);
  const [last, setLast] = useState<TableVoter>();
  const showsEarlierSearch = found.isPlaceholderData || asked !== text.trim();

  const find = (typed: string) => {
    setText(typed);
    if (handOut.error) {
      handOut.reset(); // the refusal was about the voter before
    }
  };
  const moveTo = (next: string) => {
    setSearch({ station: next }, { replace: true });
    setLast(undefined);
    find("");
  };

  const give = (v: TableVoter, elsewhere?: boolean) =>
    handOut.mutate(
      { no: v.no, station, elsewhere },
      {
        onSuccess: () => {
          setLast(v);
          setText("");
          setAsked("");
          field.current?.focus();
        },
      },
    );
  const takeBack = (v: TableVoter) => handOut.mutate({ no: v.no }, { onSuccess: () => setLast(undefined) });

  return (
    <>
      <div>
        <p className="muted">
          <Link to={`/elections/${encodeURIComponent(number)}`}>{title}</Link>
        </p>
        <h1>登记领票</h1>
        <p className="muted">
          第 {ballot.n} 次投票（{ballot.title}）{station && ` · ${station}`}
          {ballot.n > 1 && "。上次已领票的选民，本次须重新领票。"}
        </p>
      </div>
      {choices.length > 1 && (
        <Segmented
          block
          vertical={choices.length > 3 || choices.some((name) => name.length > 6)}
          aria-label="投票站"
          options={choices}
          value={station ?? ""}
          onChange={moveTo}
        />
      )}
      {closed ? (
        <Alert type="warning" showIcon title={closed} />
      ) : !station ? (
        <p className="muted">请先选择您所在的投票站。</p>
      ) : (
        <>
          {note && <Alert type="info" showIcon title={note} />}
          {!!sheet?.mobile && (sheet.came ?? 0) >= sheet.mobile - (sheet.struck ?? 0) && (
            <Alert
              type="warning"
              showIcon
              title={`该票箱的选民共 ${sheet.mobile - (sheet.struck ?? 0)} 人，已登记 ${sheet.came} 人。请停止发放选票：如收回的选票多于选民人数，整个票箱不计票。`}
            />
          )}
          {ballot.closes && !ballot.polling && !note && (
            <Alert type="warning" showIcon title="公布的投票时间已结束，停止发放选票，仅可补登此前已领票的选民。" />
          )}
          <Input
            ref={field}
            autoFocus
            allowClear
            size="large"
            maxLength={50}
            aria-label="查找选民"
            placeholder="编号、姓名或住址"
            value={text}
            onChange={(e) => find(e.target.value)}
          />
          {handOut.error && <Alert type="error" showIcon title={errorMessage(handOut.error)} />}
          {asked === "" ? (
            <Summary station={station} ballot={ballot} last={last} onTakeBack={takeBack} busy={handOut.isPending} />
          ) : (
            <LoadedList
              query={found}
              rows={3}
              empty={
                <EmptyState title="未找到该选民" hint="请改用编号或姓名中的单字查找。未列入名单的人员不得领票。" />
              }
            >
              {(list) => (
                <ul className="table-voters">
                  {list.map((v) => (
                    <Row
                      key={v.no}
                      of={v}
                      isVisitor={isVisitorAt(station, v)}
                      busy={handOut.isPending || showsEarlierSearch}
                      onGive={give}
                      onTakeBack={takeBack}
                    />
                  ))}
                </ul>
              )}
            </LoadedList>
          )}
        </>
      )}
    </>
  );
}

interface SummaryProps {
  station: string;
  ballot: ElectionBallot;
  last: TableVoter | undefined;
  onTakeBack: (v: TableVoter) => void;
  busy: boolean;
}

/** Between two voters: who was noted last, to take back at once what was wrong, and how many it is by now. */
function Summary({ station, ballot, last, onTakeBack, busy }: SummaryProps) {
  const here = ballot.sheets.find((s) => s.station === station)?.came ?? 0;
  return (
    <div className="stack" aria-live="polite">
      {last && (
        <p className="table-last">
          <span className="grow">
            <strong>{last.name}</strong> <span className="num muted">{last.no}</span> 已登记领票
          </span>
          <Button disabled={busy} onClick={() => onTakeBack(last)}>
            撤销
          </Button>
        </p>
      )}
      <p className="muted">
        {station}已登记 <strong className="num">{here}</strong> 人。
        投票结束后，登记人数应与发出的选票数一致；不一致的，请在录入计票单前更正。
      </p>
    </div>
  );
}

interface RowProps {
  of: TableVoter;
  /** The voter's group votes at another station. */
  isVisitor: boolean;
  busy: boolean;
  onGive: (v: TableVoter, elsewhere?: boolean) => void;
  onTakeBack: (v: TableVoter) => void;
}

function Row({ of: v, isVisitor, busy, onGive, onTakeBack }: RowProps) {
  const h = v.handout;
  return (
    <li className={h ? "table-voter table-voter-came" : "table-voter"}>
      <div>
        <strong>{v.name}</strong> <span className="num muted">{v.no}</span>
        <div className="muted">
          {v.group} {v.home} {v.id && <span className="num">证件尾号 {v.id.slice(-4)}</span>}
        </div>
        {v.refusal && <div>{v.refusal}</div>}
        {isVisitor && !h && !v.refusal && <span className="tag tag-yellow">应在{v.station}领票</span>}
        {v.agent && <div>已委托 {v.agent} 投票</div>}
        {v.for && <div>受 {v.for.join("、")} 委托：选票分别登记在委托人名下</div>}
        {v.again && !h && <div>此前在{v.again}领取的选票已作废，可在该站重新领票</div>}
        {h && (
          <div>
            {clockTime(h.at)} 在{h.station}领票，{h.name}登记
          </div>
        )}
      </div>
      {h ? (
        <Button disabled={busy} onClick={() => onTakeBack(v)} aria-label={`撤销 ${v.name} 的领票登记`}>
          撤销
        </Button>
      ) : v.refusal ? null : isVisitor ? (
        <Popconfirm
          title={`是否已向${v.station}核实该选民未领票？`}
          okText="已核实，在本站发放"
          cancelText="暂不发放"
          onConfirm={() => onGive(v, true)}
        >
          <Button disabled={busy} aria-label={`${v.name} 在本站领票`}>
            在本站领票
          </Button>
        </Popconfirm>
      ) : (
        <Button type="primary" size="large" disabled={busy} onClick={() => onGive(v)} aria-label={`${v.name} 领票`}>
          领票
        </Button>
      )}
    </li>
  );
}

import { Alert, Button, Input } from "antd";
import { type ClipboardEvent, type KeyboardEvent, useEffect, useId, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { ApiError, errorMessage } from "../../api/errors";
import type { CountSheetView, ElectionBallot } from "../../api/types";
import { useIdempotencyKey } from "../../api/useIdempotencyKey";
import { useMe } from "../../app/session";
import { linesOfPaste } from "../../lib/pastedCells";
import { useCount } from "./api";
import { type Move, moved, pasted } from "./grid";
import { MixedBoxes } from "./MixedBoxes";
import { initialBoxes, mixableBoxes } from "./mixing";
import { OfficeGrid, PapersGrid } from "./SheetGrid";
import { type Cell, contestsOf, type Draft, draftOf, faultIn, inputOf, linesOf, otherKey, readCount } from "./sheet";
import { sheetDraft } from "./sheetDraft";
import { countedPapers, knownFigures, lacksQuorum } from "./sheetTotals";
import "./count.css";

interface Props {
  number: string;
  ballot: ElectionBallot;
  sheet: CountSheetView;
  onDone: () => void;
}

/** The move that a key asks for. Left and right stay in a cell while its caret can move. */
function moveOf({ key, shiftKey, currentTarget: input }: KeyboardEvent<HTMLInputElement>): Move | undefined {
  const moves: Record<string, Move | undefined> = {
    Enter: shiftKey ? "previous" : "next",
    ArrowUp: "up",
    ArrowDown: "down",
    ArrowLeft: !shiftKey && input.selectionStart === 0 ? "left" : undefined,
    ArrowRight: !shiftKey && input.selectionEnd === input.value.length ? "right" : undefined,
  };
  return moves[key];
}

/** The grid for entering a count sheet, in the order of the paper sheet. Only its button submits it. */
export function SheetForm({ number, ballot, sheet, onDone }: Props) {
  const kept = sheetDraft(useMe().user.id, number, ballot, sheet.station);
  const [draft, setDraft] = useState<Draft>(
    () => kept.read() ?? { ...draftOf(ballot, sheet.mine), boxes: initialBoxes(ballot, sheet) },
  );
  const [problem, setProblem] = useState<string>();
  const [wantsVotes, setWantsVotes] = useState(false);
  const { header, answered } = useIdempotencyKey();
  const count = useCount(number, ballot.n);
  const form = useRef<HTMLFormElement>(null);
  const id = useId();

  // A box may have been entered elsewhere since it was chosen.
  const boxes = draft.boxes?.filter((name) => mixableBoxes(ballot, sheet).some((box) => box.station === name));
  const known = knownFigures(ballot, sheet, { ...draft, boxes });
  const filled = { ...draft, boxes, cells: { ...draft.cells, ...known } };
  const isShort = lacksQuorum(ballot, sheet, filled);
  const layout = { ...ballot, withoutVotes: isShort && !wantsVotes };
  const lines = linesOf(layout, filled);
  useEffect(() => form.current?.querySelector("input")?.focus(), []);

  const change = (more: Partial<Draft>) => {
    kept.keep({ ...draft, ...more });
    setDraft({ ...draft, ...more });
  };
  const write = (cells: Draft["cells"]) => change({ cells: { ...draft.cells, ...cells } });
  const focus = (name: string) => {
    const element = form.current?.elements.namedItem(name);
    if (element instanceof HTMLElement) {
      element.focus();
    }
  };
  const changeOthers = (office: string, women: boolean[]) => {
    const before = draft.others[office]?.length ?? 0;
    flushSync(() => change({ others: { ...draft.others, [office]: women } }));
    if (women.length > before) {
      focus(otherKey(office, before, "name"));
    }
  };
  const press = (e: KeyboardEvent<HTMLInputElement>, key: string) => {
    const move = e.nativeEvent.isComposing ? undefined : moveOf(e);
    if (move) {
      e.preventDefault();
      focus(moved(lines, key, move) ?? (move === "next" ? "explanation" : key));
    }
  };
  const paste = (e: ClipboardEvent, key: string) => {
    const block = e.clipboardData.getData("text/plain");
    if (block.includes("\t") || linesOfPaste(block).length > 1) {
      e.preventDefault();
      const { cells, unplaced } = pasted(lines, ballot.contests, key, block);
      write(cells);
      setProblem(unplaced.length > 0 ? `以下粘贴内容未能匹配，请核对后手工填写：${unplaced.join("；")}` : undefined);
    }
  };
  const cell = ({ key, label, kind }: Cell) => {
    const text = draft.cells[key] ?? "";
    const n = kind === "name" ? undefined : readCount(text);
    return (
      <input
        className="count-cell"
        name={key}
        aria-label={label}
        aria-invalid={kind !== "name" && text.trim() !== "" && n === undefined}
        inputMode={kind === "name" ? "text" : "numeric"}
        enterKeyHint="next"
        autoComplete="off"
        maxLength={30}
        placeholder={known[key] ? `按 ${known[key]} 计` : kind && { name: "另选他人", optional: "选填" }[kind]}
        value={text}
        onChange={(e) => write({ [key]: e.target.value })}
        onFocus={(e) => e.target.select()}
        onBlur={() => n !== undefined && String(n) !== text && write({ [key]: String(n) })}
        onKeyDown={(e) => press(e, key)}
        onPaste={(e) => paste(e, key)}
      />
    );
  };

  const submit = async () => {
    const fault = faultIn(layout, filled);
    setProblem(fault?.message);
    if (fault) {
      focus(fault.key);
      return;
    }
    const body = {
      ...inputOf(sheet.station, layout, filled),
      third: sheet.entered.length === 2 && !sheet.mine,
      reopens: sheet.agreed,
    };
    try {
      await count.mutateAsync({ body, header: header(body) });
      answered();
      kept.forget();
      onDone();
    } catch (error) {
      if (!(error instanceof ApiError && error.unknown)) {
        answered();
      }
      setProblem(errorMessage(error));
    }
  };

  return (
    <form
      ref={form}
      className="count-form stack"
      aria-label={`${sheet.station}的计票单`}
      autoComplete="off"
      onSubmit={(e) => e.preventDefault()}
    >
      <h3>{sheet.station}的计票单</h3>
      <p className="muted">
        票数为零的项目请填 0；标注「选填」的项目未统计时可留空。按回车键进入下一格，按方向键移动；支持粘贴从 Excel
        复制的数据区域。
      </p>
      {Boolean(sheet.mobile) && (
        <Alert
          type="warning"
          showIcon
          title="流动票箱单独唱票会暴露选民的选择。如能混合计票，请在投票站的计票单上录入。"
        />
      )}
      {Boolean(sheet.came) && <p className="muted">未填写发出选票数的，按领票登记人数计算。</p>}
      <PapersGrid layout={ballot} draft={filled} cell={cell} />
      <MixedBoxes ballot={ballot} host={sheet} draft={filled} cell={cell} onChange={(boxes) => change({ boxes })} />
      {layout.withoutVotes && (
        <Alert
          type="info"
          showIcon
          title={`参加投票人数不足 ${ballot.quorum.need} 人，本次投票不成立，无需录入得票。`}
          action={<Button onClick={() => setWantsVotes(true)}>录入得票</Button>}
        />
      )}
      {contestsOf(layout).map((c) => (
        <OfficeGrid
          key={c.office}
          layout={ballot}
          contest={c}
          draft={draft}
          papers={countedPapers(ballot, sheet, filled)}
          cell={cell}
          onOthers={(women) => changeOthers(c.office, women)}
        />
      ))}
      {problem && <Alert type="warning" showIcon role="alert" title={problem} className="count-problem" />}
      <div className="count-explanation">
        <label htmlFor={id}>说明</label>
        <Input.TextArea
          id={id}
          name="explanation"
          rows={2}
          maxLength={200}
          placeholder="数据有疑点时请写明原因，供监票人查看，并随结果公布"
          value={draft.explanation}
          onChange={(e) => change({ explanation: e.target.value })}
        />
      </div>
      <div className="row">
        <Button type="primary" loading={count.isPending} onClick={() => void submit()}>
          提交计票单
        </Button>
        <Button onClick={onDone}>收起，稍后录入</Button>
      </div>
    </form>
  );
}

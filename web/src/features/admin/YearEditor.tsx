import { useMutation } from "@tanstack/react-query";
import { Alert, App, Button, Input } from "antd";
import { useState } from "react";
import { api, data, once } from "../../api/client";
import { errorMessage } from "../../api/errors";
import type { CalendarChanges, YearTable } from "../../api/types";
import { FileButton } from "../../components/FileButton";
import { spansOf } from "../../lib/dates";
import { recomputeDeadlines } from "./calendarApi";
import { type Choice, DeadlineChanges } from "./DeadlineChanges";
import { YearPicture } from "./YearPicture";
import { sumOf } from "./yearTable";

interface Props {
  start: YearTable;
  /** The revision of the calendar from which `start` is taken. */
  revision?: number;
  onDone: () => void;
  onCancel: () => void;
}

/** Edits the calendar of one year, from a text, a file or clicks, and previews its effects before it is loaded. */
export function YearEditor({ start, revision, onDone, onCancel }: Props) {
  const { message } = App.useApp();
  const [table, setTable] = useState(start);
  const [notes, setNotes] = useState<string[]>([]);
  const [text, setText] = useState("");
  const [preview, setPreview] = useState<CalendarChanges>();
  const [choice, setChoice] = useState<Choice>({ cases: [], reason: "" });
  const change = (next: YearTable) => {
    setTable(next);
    setPreview(undefined);
  };
  const read = useMutation({
    // Files of Windows end their lines in another way.
    mutationFn: (text: string) =>
      data(api.POST("/api/v1/calendars/read", { body: { text: text.replace(/\r\n?/g, "\n") } })),
    onSuccess: (got) => {
      change(got.table);
      setNotes(got.notes ?? []);
    },
  });
  const path = { year: table.year };
  const look = useMutation({
    mutationFn: () => data(api.POST("/api/v1/calendars/{year}/preview", { params: { path }, body: table })),
    onSuccess: (got) => {
      setPreview(got);
      setChoice({ cases: [], reason: "" });
    },
  });
  const load = useMutation({
    mutationFn: async () => {
      await api.PUT("/api/v1/calendars/{year}", { params: { header: once(), path }, body: { ...table, revision } });
      return choice.cases.length > 0 ? recomputeDeadlines(choice) : "";
    },
    onSuccess: (said) => {
      message.success(`已载入 ${table.year} 年工作日历。${said}`);
      onDone();
    },
  });
  const problem = read.error ?? look.error ?? load.error;
  return (
    <section className="year-editor stack" aria-label={`${table.year} 年工作日历`}>
      <h2>{table.year} 年工作日历</h2>
      <label htmlFor="year-notice">粘贴国务院办公厅通知的全文，或在下方年历上点选</label>
      <Input.TextArea
        id="year-notice"
        rows={4}
        value={text}
        placeholder="国务院办公厅关于……年部分节假日安排的通知……一、元旦：1月1日（周五）至3日（周日）放假，共3天。……"
        onChange={(e) => setText(e.target.value)}
      />
      <div className="row">
        <Button disabled={!text.trim()} loading={read.isPending} onClick={() => read.mutate(text)}>
          读取
        </Button>
        <FileButton
          accept=".json,.txt,application/json,text/plain"
          onFile={async (chosen) => read.mutate(await chosen.text())}
        >
          选择文件
        </FileButton>
        <span className="muted">支持通知文本或 .json 文件（本系统格式或通用的 isOffDay 格式）。</span>
      </div>
      {problem && <Alert type="warning" showIcon title={errorMessage(problem)} />}
      {notes.map((n) => (
        <Alert key={n} type="info" showIcon title={n} />
      ))}
      <YearPicture table={table} onChange={change} />
      <p className="num">{sumOf(table)}</p>
      <label htmlFor="year-source">来源（通知名称和文号）</label>
      <Input
        id="year-source"
        value={table.source}
        maxLength={300}
        placeholder="国务院办公厅关于……年部分节假日安排的通知（国办发明电〔……〕……号）"
        onChange={(e) => setTable({ ...table, source: e.target.value })}
      />
      {preview && (
        <div className="year-preview stack">
          <h3>载入后的变更</h3>
          <p>
            {preview.off.length + preview.work.length === 0 && "工作日与现行日历一致。"}
            {preview.off.length > 0 && `改为放假：${spansOf(preview.off, String(table.year)).join("、")}。`}
            {preview.work.length > 0 && `改为上班：${spansOf(preview.work, String(table.year)).join("、")}。`}
          </p>
          <DeadlineChanges changes={preview.deadlines} total={preview.total} choice={choice} onChoose={setChoice} />
        </div>
      )}
      <div className="row">
        {preview ? (
          <Button
            type="primary"
            loading={load.isPending}
            disabled={choice.cases.length > 0 && !choice.reason.trim()}
            onClick={() => load.mutate()}
          >
            载入 {table.year} 年
          </Button>
        ) : (
          <Button type="primary" loading={look.isPending} onClick={() => look.mutate()}>
            预览变更
          </Button>
        )}
        <Button onClick={onCancel}>取消载入</Button>
      </div>
    </section>
  );
}

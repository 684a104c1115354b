import { FieldTimeOutlined, StepForwardOutlined } from "@ant-design/icons";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { App, Button, Input, Popover, Tooltip } from "antd";
import { useState } from "react";
import { api, data, once } from "../api/client";
import { errorMessage } from "../api/errors";
import { addDays, type Day, dayOf, moment } from "../lib/dates";
import { useClock, useNow } from "./now";

/** The virtual clock of a demonstration or a training district. It jumps to the next deadline, or to a chosen day. */
export function DemoClock() {
  const clock = useClock().data;
  const now = useNow();
  const client = useQueryClient();
  const { message } = App.useApp();
  const [choosing, setChoosing] = useState(false);
  const jump = useMutation({
    mutationFn: (to: string) => data(api.POST("/api/v1/clock/jump", { params: { header: once() }, body: { to } })),
    onSuccess: async (c) => {
      setChoosing(false);
      message.info(`时间已快进到 ${moment(c.now)}`);
      await client.invalidateQueries();
    },
    onError: (error) => message.warning(errorMessage(error)),
  });
  if (!clock?.virtual) {
    return null;
  }
  const next = clock.next;
  const why = next ? `下一个：${moment(next.at)} ${next.title ?? ""} ${next.case ?? ""}` : "没有等待到期的期限";
  const dayForm = (
    <DayForm first={addDays(dayOf(now), 1)} busy={jump.isPending} onChoose={(day) => jump.mutate(`${day}T09:00:00+08:00`)} />
  );
  return (
    <section className="demo-clock" aria-label="演示时间">
      <Popover trigger="click" title="快进到哪一天" content={dayForm} open={choosing} onOpenChange={setChoosing} destroyOnHidden>
        <button type="button" className="demo-time" title="选一天快进">
          <FieldTimeOutlined aria-hidden /> <span className="visually-hidden">演示时间</span>
          {moment(now)}
        </button>
      </Popover>
      <Tooltip title={why}>
        <Button
          size="small"
          icon={<StepForwardOutlined aria-hidden />}
          loading={jump.isPending}
          disabled={!next}
          onClick={() => jump.mutate("next")}
          aria-label={`快进到下一个期限。${why}`}
        >
          <span className="demo-long">快进到下一个期限</span>
          <span className="demo-short">快进</span>
        </Button>
      </Tooltip>
    </section>
  );
}

/** Asks for a day from `first` on. The browser's own date field keeps the date picker out of every page's first load. */
function DayForm({ first, busy, onChoose }: { first: Day; busy: boolean; onChoose: (day: Day) => void }) {
  const [day, setDay] = useState(first);
  return (
    <form
      className="demo-day"
      onSubmit={(event) => {
        event.preventDefault();
        onChoose(day);
      }}
    >
      <Input type="date" aria-label="快进到哪一天" required min={first} value={day} onChange={(event) => setDay(event.target.value)} />
      <span className="muted">所有人的时间一起到这天 9:00，不能退回。</span>
      <Button type="primary" htmlType="submit" loading={busy}>
        快进到这一天
      </Button>
    </form>
  );
}

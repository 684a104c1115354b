import { StepForwardOutlined } from "@ant-design/icons";
import { Button, Input, Popover, Tooltip } from "antd";
import { lazy, Suspense, useState } from "react";
import { PlainForm } from "../../components/PlainForm";
import { addDays, type Day, dayOf, daysBetween, moment } from "../../lib/dates";
import { useClock, useNow } from "../now";
import { useMe } from "../session";
import { morningOf, nextMorningDay, useFastForward } from "./fastForward";
import { useNote } from "./note";
import "./demo.css";

const ClockNote = lazy(() => import("./ClockNote"));

/** The virtual clock of a demonstration or a training district. It moves on to the next deadline, or to a chosen day. */
export function DemoClock() {
  const { data: clock, refetch } = useClock();
  const now = useNow();
  const { fictional } = useMe();
  const note = useNote();
  const forward = useFastForward();
  const [choosing, setChoosing] = useState(false);
  if (!clock?.virtual) {
    return null;
  }
  const next = clock.next;
  const why = next ? `下一期限：${moment(next.at)}` : "暂无后续期限";
  const label = next ? "快进到下一个期限" : "快进一天";
  const choose = (day: Day) => {
    setChoosing(false);
    forward.start(morningOf(day));
  };
  return (
    <section className="demo-clock" aria-label="演练时间">
      <Popover
        trigger="click"
        title="快进目标日期"
        content={<DayForm now={now} onChoose={choose} />}
        open={choosing}
        onOpenChange={setChoosing}
        destroyOnHidden
      >
        <button type="button" className="demo-time" title="选择快进日期" disabled={forward.running}>
          <b>演练</b> {moment(now)}
        </button>
      </Popover>
      {forward.running ? (
        <Button size="small" onClick={forward.stop} aria-label="停止快进">
          停止快进 {fictional && <span lang="en">Stop</span>}
        </Button>
      ) : (
        <Tooltip placement="left" title={why} onOpenChange={(open) => open && refetch()}>
          <Button
            size="small"
            icon={<StepForwardOutlined aria-hidden />}
            onClick={() => forward.start(next ? undefined : morningOf(addDays(dayOf(now), 1)))}
            aria-label={`${label}。${why}`}
          >
            <span className="demo-long">{label}</span>
            <span className="demo-short">{next ? "快进到期限" : label}</span>
            {fictional && <span lang="en">Skip</span>}
          </Button>
        </Tooltip>
      )}
      <Suspense>{note && <ClockNote note={note} />}</Suspense>
    </section>
  );
}

/** Asks for a later day. The browser's own date field keeps the date picker out of every page's first load. */
function DayForm({ now, onChoose }: { now: Date; onChoose: (day: Day) => void }) {
  const first = nextMorningDay(now);
  const [day, setDay] = useState(first);
  const days = daysBetween(dayOf(now), day);
  return (
    <PlainForm className="demo-day" onSubmit={() => onChoose(day)}>
      <Input
        type="date"
        aria-label="快进目标日期"
        required
        min={first}
        max={addDays(first, 400)}
        value={day}
        onChange={(event) => setDay(event.target.value)}
      />
      <span className="muted">所有用户的时间将快进至该日上午，且无法回退。</span>
      <Button type="primary" htmlType="submit">
        {days > 0 ? `快进 ${days} 天` : "快进"}
      </Button>
    </PlainForm>
  );
}

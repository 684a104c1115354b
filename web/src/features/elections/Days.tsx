import { Button, DatePicker } from "antd";
import dayjs from "dayjs";
import { useState } from "react";
import type { ElectionBoard, ElectionTrial } from "../../api/types";
import { DayLine } from "../../components/DayLine";
import { FindingsAlert } from "../../components/FindingsAlert";
import { Loaded } from "../../components/Loaded";
import { dayFormats, shortDay } from "../../lib/dates";
import { useTrial } from "./api";

/** The schedule of an election, with a preview for another election day. */
export function Days({ board }: { board: ElectionBoard }) {
  const [day, setDay] = useState<string>();
  const trial = useTrial(board.case.number, day);
  return (
    <section className="panel panel-pad stack" aria-labelledby="days-title">
      <div className="row">
        <h2 id="days-title">日程</h2>
        {board.left > 0 && (
          <>
            <DatePicker
              aria-label="按其他选举日推算"
              placeholder="按其他选举日推算"
              value={day ? dayjs(day) : null}
              defaultPickerValue={dayjs(board.day)}
              format={dayFormats}
              showNow={false}
              onChange={(d) => setDay(d ? d.format("YYYY-MM-DD") : undefined)}
            />
            {day && <Button onClick={() => setDay(undefined)}>返回当前日程</Button>}
          </>
        )}
      </div>
      {day ? (
        <Loaded query={trial} rows={10}>
          {(t) => <Trial of={t} />}
        </Loaded>
      ) : (
        <DayLine line={board.line} />
      )}
    </section>
  );
}

function Trial({ of: t }: { of: ElectionTrial }) {
  const against = t.findings.filter((f) => f.level === "block");
  return (
    <>
      <FindingsAlert
        type={against.length > 0 ? "error" : "info"}
        title={`日程推算：选举日改为${shortDay(t.day)}，${t.moves.length} 项日期将随之变更。本次推算不修改办件。`}
        findings={against}
      />
      <DayLine line={t.line} moved={new Map(t.moves.map((m) => [m.key, m.from]))} />
    </>
  );
}

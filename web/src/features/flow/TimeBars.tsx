import type { Deadline } from "../../api/types";
import { useNow } from "../../app/now";
import { dayOf, shortDay } from "../../lib/dates";
import { barsOf } from "./bars";
import "../../components/pictures.css";

/**
 * Draws each deadline of a case as a bar of time used against time allowed, with pauses hatched and a text beside it.
 */
export function TimeBars({ of }: { of: Deadline[] }) {
  const { bars, first, last, today } = barsOf(of, useNow().getTime());
  if (bars.length === 0) {
    return null;
  }
  return (
    <figure className="time" aria-label="用时和期限">
      <p className="time-row muted">
        <span className="time-axis">
          <span>{shortDay(dayOf(first))}</span>
          <span>{shortDay(dayOf(last - 1))}</span>
        </span>
      </p>
      <ul>
        {bars.map((b) => (
          <li key={b.of.clock} className="time-row">
            <span>{b.of.title}</span>
            <span className="time-track" aria-hidden>
              {b.allowed && <i className="time-allowed" style={b.allowed} />}
              <i className="time-used" style={b.used} />
              {b.over && <i className="time-over" style={b.over} />}
              {b.pauses.map((p) => (
                <i key={p.left + p.width} className="time-pause" style={p} />
              ))}
              {today && <i className="time-today" style={{ left: today }} />}
            </span>
            <span className="time-words muted">
              {b.allowed ? `期限：${shortDay(b.of.deadline.day)}` : "计时暂停"}
              {b.over ? "，已超期" : ""}
              {b.allowed && b.pauses.length > 0 ? "，曾暂停" : ""}
            </span>
          </li>
        ))}
      </ul>
      <figcaption className="muted">
        {Object.entries({ used: "已用", allowed: "期限内", pause: "不计时", over: "超过期限", today: "今天" }).map(
          ([what, words]) => (
            <span key={what}>
              <i className={`time-${what}`} /> {words}
            </span>
          ),
        )}
      </figcaption>
    </figure>
  );
}

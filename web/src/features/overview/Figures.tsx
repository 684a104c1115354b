import { ArrowDownOutlined, ArrowUpOutlined } from "@ant-design/icons";
import { Link } from "react-router";
import type { Briefing } from "../../api/types";
import type { LinkOf, Measure } from "./links";

/** The four figures of the period, each against the same days of the period before. */
export function Figures({ of, link }: { of: Briefing; link: LinkOf }) {
  const { figures, previous } = of;
  const shared = { against: of.period.against, link };
  return (
    <section className="panel briefing-figures" aria-label="主要数字">
      <Figure {...shared} title={of.period.late_name} measure="late" now={figures.late} before={previous.late} />
      <Figure {...shared} title="按期办结率" measure="onTime" now={figures.percent} before={previous.percent} />
      <Figure {...shared} title="办结" measure="closed" now={figures.closed} before={previous.closed} />
      <Figure {...shared} title="新发起" measure="started" now={figures.started} before={previous.started} />
    </section>
  );
}

interface Props {
  title: string;
  measure: Measure;
  /** A share is missing if no case has ended. */
  now?: number;
  before?: number;
  against: string;
  link: LinkOf;
}

function Figure({ title, measure, now, before, against, link }: Props) {
  const isShare = measure === "onTime";
  const isLate = measure === "late";
  return (
    <div>
      <Link to={link({ measure })} className="briefing-figure">
        <span className="muted">{title}</span>{" "}
        <span>
          <strong className={isLate && now ? "text-late" : undefined}>{now ?? "—"}</strong>{" "}
          <span className="muted">{now === undefined ? "本期无办结" : isShare ? "%" : "件"}</span>
        </span>
      </Link>
      <p>
        {now !== undefined && before !== undefined && (
          <span className={isLate && now > before ? "text-late" : undefined}>
            <Change by={now - before} unit={isShare ? "个百分点" : "件"} />
          </span>
        )}
        {before === undefined ? (
          <span className="muted">{against}无办结</span>
        ) : (
          <Link to={link({ measure, previous: true })} className="muted">
            {against} {before}
            {isShare && "%"}
          </Link>
        )}
      </p>
    </div>
  );
}

function Change({ by, unit }: { by: number; unit: string }) {
  if (by === 0) {
    return "持平";
  }
  return (
    <>
      {by > 0 ? <ArrowUpOutlined aria-label="增加" /> : <ArrowDownOutlined aria-label="减少" />} {Math.abs(by)} {unit}
    </>
  );
}

import { CheckCircleOutlined, CloseCircleOutlined } from "@ant-design/icons";
import type { Poll } from "../../api/types";
import { moment } from "../../lib/dates";
import { outcomeLabels, sheetMarks } from "../../lib/votes";

type Result = NonNullable<Poll["result"]>;

interface Props {
  result: Result;
  isVoid: boolean;
  /** The street has yet to rule on the count. */
  isDisputed?: boolean;
  lawNote: string | undefined;
}

/** Shows the outcome of the count and each threshold test with its fraction. The count of a void vote has no outcome. */
export function Verdict({ result, isVoid, isDisputed, lawNote }: Props) {
  const { verdict } = result;
  return (
    <section className="panel panel-pad stack" aria-labelledby="verdict-title">
      <h2 id="verdict-title">
        {isVoid ? "表决无效，原计票结果作废" : `计票结果：${outcomeLabels[verdict.outcome] ?? verdict.outcome}`}
        {isDisputed && "（有异议，待街道决定）"}
      </h2>
      <ul className="standings">
        {verdict.tests.map((t) => (
          <li key={t.key} className={t.met ? "standing standing-met" : "standing"}>
            {t.met ? <CheckCircleOutlined aria-hidden /> : <CloseCircleOutlined aria-hidden />}
            <span>
              {t.title} <strong className="num">{t.shown}</strong>
              <span className="muted">
                （需{t.ratio.strict ? "超过" : "不少于"} {t.ratio.num}/{t.ratio.den}）
              </span>{" "}
              {t.decides ? (t.met ? "达到" : "未达到") : "不作为依据"}
            </span>
          </li>
        ))}
      </ul>
      {verdict.conditions && verdict.conditions.length > 0 && <p>另须：{verdict.conditions.join("；")}。</p>}
      {sheetMarks(result) && <p>{sheetMarks(result)}</p>}
      {verdict.warning && <p>{verdict.warning}</p>}
      {lawNote && <p>{lawNote}</p>}
      <p className="muted">
        {moment(result.at)} 计票，依据为第 {result.roll} 版清册和 {result.leaves} 条投票记录。
      </p>
    </section>
  );
}

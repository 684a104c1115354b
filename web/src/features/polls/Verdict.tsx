import { CheckCircleOutlined, CloseCircleOutlined } from "@ant-design/icons";
import type { Board } from "../../api/types";
import { moment } from "../../lib/dates";

/** Shows the conclusion of the count and each threshold test with its fraction. It is empty before the count. */
export function Verdict({ board: { poll, conclusion, contested, marks, art278_note: lawNote } }: { board: Board }) {
  const { result } = poll;
  if (!result) {
    return null;
  }

  const { verdict } = result;
  return (
    <section className="panel panel-pad stack" aria-labelledby="verdict-title">
      <h2 id="verdict-title">计票结果：{conclusion}</h2>
      {contested && <p>{contested}</p>}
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
      {marks && <p>{marks}。</p>}
      {verdict.warning && <p>{verdict.warning}</p>}
      {lawNote && <p>{lawNote}</p>}
      <p className="muted">
        {moment(result.at)} 计票，依据为第 {result.roll} 版清册和 {result.leaves} 条投票记录。
      </p>
    </section>
  );
}

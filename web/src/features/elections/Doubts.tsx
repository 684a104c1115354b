import { Alert } from "antd";
import type { CountedBallot } from "../../api/types";

/** The stations whose count sheets are implausible, with the explanations of those who entered them. */
export function Doubts({ result }: { result: CountedBallot }) {
  return result.doubts?.map((q) => (
    <Alert
      key={q.station}
      type="warning"
      showIcon
      title={`${q.station}的计票单有疑点`}
      description={
        <>
          <ul>
            {q.doubts.map((d) => (
              <li key={d}>{d}</li>
            ))}
          </ul>
          {q.explanations?.map((e) => (
            <p key={e}>录入人说明：{e}</p>
          ))}
        </>
      }
    />
  ));
}

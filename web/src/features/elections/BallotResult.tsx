import { CheckOutlined } from "@ant-design/icons";
import type { CountedBallot } from "../../api/types";
import { TableHead } from "../../components/PlainTable";
import { longMoment } from "../../lib/dates";
import { Doubts } from "./Doubts";

/** Reports whether an office has an open seat, and several candidates who are not elected have these votes. */
function isTiedForOpenSeat(office: CountedBallot["offices"][number], votes: number): boolean {
  const others = office.votes.filter((v) => !v.elected);
  const hasOpenSeat = office.votes.length - others.length < office.seats;
  return hasOpenSeat && others.filter((v) => v.for === votes).length > 1;
}

/** Shows the result of one round of voting (a ballot): who is elected, and each candidate's votes. */
export function BallotResult({ result: r, isInDoubt }: { result: CountedBallot; isInDoubt?: boolean }) {
  return (
    <>
      <p className="sentence-large">{r.text}</p>
      <p className="muted num">
        发出选票 {r.issued} 张，收回 {r.returned} 张 · {r.signed.join("、")}录入 · {longMoment(r.at)}
        {r.void && ` · 不计票的流动票箱：${r.void.join("、")}`}
      </p>
      <Doubts result={r} />
      {r.offices.map((o) => (
        <div key={o.label} className="table-scroll">
          <table className="plain-table count-table">
            <caption>
              {o.label}{" "}
              <span className="muted">{o.office === "recalled" ? `${o.seats} 人` : `应选 ${o.seats} 人`}</span>
              {o.need ? (
                <span className="muted num">
                  ，{o.office === "recalled" ? "罢免" : "当选"}至少须获得 {o.need} 票
                </span>
              ) : null}
            </caption>
            <TableHead titles={["姓名", "赞成", "反对", "弃权", "结果"]} />
            <tbody>
              {o.votes.map((v) => (
                <tr key={v.name}>
                  <th scope="row">{v.name}</th>
                  <td className="num">{v.for}</td>
                  <td className="num">{v.no_against ? "—" : (v.against ?? 0)}</td>
                  <td className="num">{v.no_abstain ? "—" : (v.abstain ?? 0)}</td>
                  <td>
                    {v.missing ? <span className="muted num">差 {v.missing} 票</span> : null}
                    {o.need && !v.missing && !v.elected && !v.ruled ? (
                      <span className="muted">
                        {o.woman_first
                          ? `达到当选票数，未当选；妇女成员${o.woman_first}优先当选`
                          : isTiedForOpenSeat(o, v.for)
                            ? "已达到当选票数，因得票相等，本次未能确定当选"
                            : "达到当选票数，未列入本次当选名单"}
                      </span>
                    ) : null}
                    {v.elected && !r.confirmed && <span className="tag tag-yellow">待监票人确认</span>}
                    {v.elected && r.confirmed && isInDoubt && <span className="tag tag-yellow">结果无法确认</span>}
                    {v.elected && r.confirmed && !isInDoubt && (
                      <span className="tag tag-accent">
                        <CheckOutlined aria-hidden /> {o.office === "recalled" ? "罢免通过" : "当选"}
                      </span>
                    )}
                    {v.elected && v.name === o.woman_first && <span className="muted"> 妇女成员优先</span>}
                    {v.ruled && <span className="muted num"> {v.ruled}</span>}
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      ))}
    </>
  );
}

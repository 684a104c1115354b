import type { OpenedVote } from "../api/types";
import { withBase } from "../lib/base";
import { endMoment, longMoment } from "../lib/dates";
import { channelLabels, choiceLabels, dialLink, squareMetres } from "../lib/votes";
import { hidesCounted } from "./receipts";

type Poll = OpenedVote["poll"];

/** Shows a voter the key facts of a poll: the proposed work, its cost, the plan's files and the deadline. */
export function Essentials({ poll }: { poll: Poll }) {
  const plan = poll.enclosures?.find((e) => e.what === "vote");
  return (
    <dl className="r-essentials">
      {poll.work && (
        <div>
          <dt>内容</dt>
          <dd className="r-pre">{poll.work}</dd>
        </div>
      )}
      {poll.cost && (
        <div>
          <dt>费用</dt>
          <dd>
            <strong>{poll.cost}</strong>
          </dd>
        </div>
      )}
      {plan && (
        <div className="r-plan">
          <dt>方案</dt>
          <dd>
            {plan.files?.map((file) => (
              <a key={file.link} href={file.link} target="_blank" rel="noreferrer">
                {file.name}
              </a>
            ))}
            {plan.withdrawals?.join("")}
          </dd>
        </div>
      )}
      <div>
        <dt>截止</dt>
        <dd>{poll.closes ? endMoment(poll.closes).replace(/^\d+年/, "") : "另行公布"}</dd>
      </div>
    </dl>
  );
}

/**
 * Shows the voter's current ballot, and why voting is not possible now. It is empty for one who can cast a first vote.
 */
export function Standing({ vote, onReceipt }: { vote: OpenedVote; onReceipt: () => void }) {
  const isHidden = hidesCounted(vote);
  const ballot = isHidden ? undefined : vote.ballots[0];
  if (!ballot && vote.may_vote && !vote.uncounted) {
    return null;
  }
  return (
    <div className="r-state">
      {isHidden && <HiddenBallot vote={vote} />}
      {vote.uncounted && (
        <p>
          <strong>{describeUncounted(vote)}</strong>
        </p>
      )}
      {ballot && (
        <p>
          <strong>
            您已表决（{channelLabels[ballot.channel]}）：{choiceLabels[ballot.choice]}。
          </strong>
        </p>
      )}
      {!(isHidden && vote.poll.state === "open") && <p>{describeState(vote)}</p>}
      {vote.poll.contested && <p>{vote.poll.contested}</p>}
      {(vote.poll.state === "counted" || vote.poll.contested) && (
        <p>
          <a className="r-link" href={withBase(`/gs/${encodeURIComponent(vote.poll.number)}`)}>
            查看票数和异议情况
          </a>
        </p>
      )}
      {vote.poll.afterwards && (
        <p>
          <strong>{vote.poll.afterwards}</strong>
        </p>
      )}
      {ballot && (
        <button type="button" className="r-link" onClick={onReceipt}>
          查看我的回执
        </button>
      )}
    </div>
  );
}

/** Says that a ballot on paper has been received, although it does not count. */
function describeUncounted({ uncounted, poll }: OpenedVote): string {
  const isAwaited = uncounted === "waiting" && poll.state !== "void";
  return isAwaited
    ? "已收到您的纸质表决票，经两人录入后计入。"
    : "已收到您的纸质表决票，但该票未计入。如需了解原因，请联系组织者。";
}

/** Says that the household has voted, where the page may not show the ballot that counts. */
function HiddenBallot({ vote: { poll, locked, replaced, ballots } }: { vote: OpenedVote }) {
  const remedy = poll.state === "open" && locked ? "，并在截止前提交本人签名的纸质票予以替代" : "";
  return (
    <>
      <p>
        <strong>
          本户已表决。
          {replaced && "网上票已由签名的纸质票替代，以纸质票为准。"}
          {locked && ballots.length > 0 && "该票此后已在网上更改。"}
        </strong>
      </p>
      {locked && <p>{`如需查看${poll.revisable && poll.state === "open" ? "或更改" : ""}您的选择，请输入回执号。`}</p>}
      <p>{`如非您或家人所投，请告知监票人（居务监督委员会）或街道${remedy}。`}</p>
      {locked && poll.state === "open" && <p>如回执丢失，原票仍然有效；您也可提交纸质票替代原票。</p>}
    </>
  );
}

/** Says where the voter reaches the organiser. It is empty if the filing names no office. */
export function Office({ poll }: { poll: Pick<Poll, "office_address" | "office_phone"> }) {
  const { office_address: address, office_phone: phone } = poll;
  const link = dialLink(phone);
  return (
    <>
      {address && <p>交票、咨询和提出异议的地点：{address}</p>}
      {phone && (
        <p>
          联系电话：
          {link ? (
            <a className="r-link" href={link}>
              {phone}
            </a>
          ) : (
            phone
          )}
        </p>
      )}
    </>
  );
}

/** All else that a voter may want to read, folded: the rule, what follows, and who reads the choice. */
export function Particulars({ vote: { poll, voter } }: { vote: OpenedVote }) {
  return (
    <div className="r-folds">
      <details>
        <summary className="r-summary">通过条件和公告全文</summary>
        <div className="r-screen">
          <p>
            {poll.title}。{poll.opens && !poll.postponed && `${longMoment(poll.opens)}起表决。`}
            {voter.weight.area > 0 && `您的专有部分面积是 ${squareMetres(voter.weight.area)} 平方米。`}
          </p>
          <h2>通过条件</h2>
          <Lines of={poll.plain} />
          <p className="r-pre r-quiet">{poll.notice}</p>
          {poll.spoiled && <p className="r-quiet">纸质票：{poll.spoiled}</p>}
          <h2>通过后的安排</h2>
          <Lines of={poll.passes.filter((line) => line !== poll.effect)} />
          <h2>未通过或不成立的处理</h2>
          <Lines of={poll.fails} />
          <p>
            <a className="r-link" href={withBase(`/gs/${encodeURIComponent(poll.number)}`)}>
              查看公告全文
            </a>
          </p>
        </div>
      </details>
      <details>
        <summary className="r-summary">个人信息与表决保密说明</summary>
        <div className="r-screen">
          <p>{poll.read_by}</p>
          <p>{poll.personal.text}</p>
        </div>
      </details>
    </div>
  );
}

function Lines({ of }: { of: string[] }) {
  return (
    of.length > 0 && (
      <ul className="r-lines">
        {of.map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
    )
  );
}

/** Whether a vote can be changed, or why none can be cast. */
function describeState({ poll, ballots, voted, may_vote, uncounted }: OpenedVote): string {
  const ballot = ballots[0];
  switch (poll.state) {
    case "preparing":
      if (poll.postponed) {
        return poll.postponed;
      }
      return poll.opens ? `表决尚未开始，${longMoment(poll.opens)}起可以表决。` : "表决尚未开始，开始时间另行公布。";
    case "open":
      if (!ballot && may_vote) {
        return uncounted === "aside" ? "截止前，您仍可在下方表决。" : "您无需再在网上表决。";
      }
      if (!ballot) {
        return "当前无法在网上表决。如有疑问，请联系组织者。";
      }
      if (may_vote) {
        return "如需更改，请在下方重新选择，以最后一次为准。";
      }
      if (ballot.channel !== "web") {
        return `您已使用${ballot.channel === "paper" ? "纸质票" : "入户票"}表决，不能再在网上表决。如有疑问，请联系组织者。`;
      }
      return poll.revisable ? "表决已截止，不能更改。" : "本次表决提交后不能更改。";
    case "void":
      return poll.outcome.text;
    default: {
      // The page cannot know of a paper ballot that was handed in and never entered.
      const missing = voted || uncounted ? "" : "系统中没有您的表决票记录。";
      return `已于 ${endMoment(poll.closes)} 停止收票。${missing}${poll.outcome.text}`;
    }
  }
}

import { Alert } from "antd";
import { Link } from "react-router";
import type { Board } from "../../api/types";
import { endMoment } from "../../lib/dates";

/** Says how many paper ballots are half entered, and until when those received in time can be entered after the close. */
export function EntryStatus({ board: { poll, sheets, may }, linked = true }: { board: Board; linked?: boolean }) {
  const entering = poll.state === "closed" && poll.entering;
  if (sheets.waiting === 0 && !entering) {
    return null;
  }
  const consequence = poll.state === "open" || entering ? "录完或者登记为不计入以后才能开票。" : "没有计入。";
  return (
    <Alert
      type="warning"
      showIcon
      title={sheets.waiting > 0 ? `${sheets.waiting} 张票只录了一遍，或者两遍不一致` : "还没有开票"}
      description={
        <>
          {sheets.waiting > 0 && consequence}
          {entering &&
            poll.entry_until &&
            poll.entry_until !== poll.closes &&
            `截止以前收到的纸质票，可以录到 ${endMoment(poll.entry_until)}。开票以后不能再录，请先清点票箱。`}
          {linked && may.enter && <Link to={`/polls/${encodeURIComponent(poll.number)}?tab=ballots`}>去录入</Link>}
        </>
      }
    />
  );
}

import { Alert } from "antd";
import { Link } from "react-router";
import type { Board } from "../../api/types";
import { useNow } from "../../app/now";
import { entryPeriod } from "./entry";

/** Says how many paper ballots are half entered, and until when those received in time can be entered after the close. */
export function EntryStatus({ board: { poll, sheets, may }, linked = true }: { board: Board; linked?: boolean }) {
  const now = useNow();
  const entering = poll.state === "closed" && poll.entering;
  if (sheets.waiting === 0 && !entering) {
    return null;
  }
  const consequence = poll.state === "open" || entering ? "完成录入或登记为不计入后方可开票。" : "上述表决票未计入。";
  return (
    <Alert
      type="warning"
      showIcon
      title={sheets.waiting > 0 ? `${sheets.waiting} 张表决票未复录或两次录入不一致` : "尚未开票"}
      description={
        <>
          {sheets.waiting > 0 && consequence}
          {entering && entryPeriod(poll, now)}
          {linked && may.enter && <Link to={`/polls/${encodeURIComponent(poll.number)}?tab=ballots`}>录入表决票</Link>}
        </>
      }
    />
  );
}

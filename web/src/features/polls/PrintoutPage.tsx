import { Checkbox, Select } from "antd";
import { Link, useLocation, useParams } from "react-router";
import { AddressWarning } from "../../components/AddressWarning";
import { useDocumentPage, useDocuments } from "../../components/documents/api";
import type { DocumentChoice } from "../../components/documents/choice";
import { useFilters } from "../../components/useFilters";
import { Documents } from "../../components/documents/Documents";
import { useBoard, usePublicPoll } from "./api";
import { SpoiledRuleWarning } from "./SpoiledRuleWarning";

/**
 * A printout of a vote, named by the last part of the path. The query narrows it to a building, a text, one voter or
 * those without a ballot. Each letter is followed by its ballot paper, unless the user wants the letters alone.
 */
export function Component() {
  const { number = "" } = useParams();
  const kind = `poll.${useLocation().pathname.split("/").filter(Boolean).pop()}`;
  const [search, set] = useFilters();
  const isPaired = kind === "poll.letters" && !search.has("alone");
  const filter = ["building", "text", "voter", "silent", "duplex"].flatMap((key) =>
    search.get(key) ? `${key}=${search.get(key)}` : [],
  );
  const batch = search.get("batch") ?? "1";
  const batches = useDocuments([number]).data?.filter((d) => d.kind === kind) ?? [];
  const narrowed = search.get("building") || search.get("text") || search.get("voter"); // the server then makes one batch
  const address = usePublicPoll(number).data?.public_link;
  const choice = {
    kind,
    cases: [number],
    id: kind === "poll.tally" ? undefined : batch,
    filter: isPaired ? [...filter, "sheets=true"] : filter,
  };
  return (
    <Documents {...choice} back={<Link to={`/polls/${encodeURIComponent(number)}`}>返回表决看板</Link>}>
      {(isPaired || kind === "poll.sheets") && <BallotCheck number={number} choice={choice} />}
      {kind === "poll.letters" && <AddressWarning address={address} />}
      {kind === "poll.letters" && (
        <div className="row">
          <Checkbox checked={isPaired} onChange={(e) => set({ alone: e.target.checked ? undefined : "1" })}>
            每封信后附该户的表决票
          </Checkbox>
          {isPaired && (
            <Checkbox
              checked={search.has("duplex")}
              onChange={(e) => set({ duplex: e.target.checked ? "true" : undefined })}
            >
              打印机为双面打印（插入空白页）
            </Checkbox>
          )}
        </div>
      )}
      {isPaired && (
        <p>已按楼栋、房号排列。通知信由住户保存，表决票须交回，两者不得印在同一张纸上：请单面打印，或勾选双面打印。</p>
      )}
      {batches.length > 1 && !narrowed && (
        <p>
          共 {batches.length} 批，请逐批打印：
          <Select
            aria-label="批次"
            value={batch}
            options={batches.map((d) => ({ value: d.id, label: d.title }))}
            onChange={(id) => set({ batch: id })}
          />
        </p>
      )}
    </Documents>
  );
}

/** Checks the ballot papers that the page shows. It shares the page's one reading, since each is recorded. */
function BallotCheck({ number, choice }: { number: string; choice: DocumentChoice }) {
  const page = useDocumentPage({ ...choice, current: useFilters()[0].has("current") }).data;
  const abstains = useBoard(number).data?.poll.spoiled_abstains;
  const rule = usePublicPoll(number).data?.spoiled;
  return abstains ? <SpoiledRuleWarning page={page} rule={rule} /> : null;
}

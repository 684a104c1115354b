import { Select } from "antd";
import { Link, useLocation, useParams } from "react-router";
import { AddressWarning } from "../../components/AddressWarning";
import { useDocuments } from "../../components/documents/api";
import { useFilters } from "../../components/useFilters";
import { Documents } from "../../components/documents/Documents";
import { usePublicPoll } from "./api";

/** A printout of a vote, named by the last part of the path. The query narrows it to a building, a text or those without a ballot. */
export function Component() {
  const { number = "" } = useParams();
  const kind = `poll.${useLocation().pathname.split("/").filter(Boolean).pop()}`;
  const [search, set] = useFilters();
  const filter = ["building", "text", "silent"].flatMap((key) => (search.get(key) ? `${key}=${search.get(key)}` : []));
  const batch = search.get("batch") ?? "1";
  const batches = useDocuments([number]).data?.filter((d) => d.kind === kind) ?? [];
  const narrowed = search.get("building") || search.get("text"); // the server then makes one batch
  const address = usePublicPoll(number).data?.public_link;
  return (
    <Documents
      kind={kind}
      cases={[number]}
      id={kind === "poll.tally" ? undefined : batch}
      filter={filter}
      back={<Link to={`/polls/${encodeURIComponent(number)}`}>返回表决看板</Link>}
    >
      {kind === "poll.letters" && <AddressWarning address={address} />}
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

import { useDocuments } from "../../components/documents/api";
import { DocumentButtons } from "../../components/documents/DocumentButtons";
import { DocumentList } from "../../components/documents/DocumentList";

/** The papers of an election: those that exist, and what the others wait for. */
export function Papers({ number }: { number: string }) {
  const kinds = useDocuments([number]).data?.flatMap((d) => (d.kind.startsWith("election.") ? d.kind : [])) ?? [];
  return (
    <section className="panel panel-pad stack" id="papers" aria-labelledby="papers-title">
      <h2 id="papers-title">票证和表格</h2>
      <DocumentList number={number} kinds={kinds} />
    </section>
  );
}

/** The papers that the count of one ballot needs: blank count sheets until the result is confirmed, then its report. */
export function BallotPapers({ number, ballot }: { number: string; ballot: number }) {
  const own = useDocuments([number]).data?.filter((d) => d.at && d.id?.split("-")[0] === String(ballot)) ?? [];
  const paper =
    own.find((d) => d.kind === "election.count_sheet") ?? own.filter((d) => d.kind === "election.report").at(-1);
  return paper ? (
    <div className="row">
      <span>{paper.title}</span>
      <DocumentButtons kind={paper.kind} cases={[number]} id={paper.id} wordOnly={paper.word_only} />
    </div>
  ) : null;
}

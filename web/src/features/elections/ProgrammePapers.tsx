import { Collapse } from "antd";
import type { CaseProps } from "../../app/feature";
import { StreetPapers } from "./StreetPapers";

/** On the page of a street's programme (换届工作): the papers of all its elections. They load when the panel opens. */
export default function ProgrammePapers({ detail }: CaseProps) {
  const cases = detail.family?.children ?? [];
  return (
    <Collapse
      items={[{ key: "papers", label: "批量打印各社区的票证和表格", children: <StreetPapers cases={cases} /> }]}
    />
  );
}

import { Button } from "antd";
import { Link } from "react-router";
import type { CaseProps } from "../../app/feature";
import { LinkButton } from "../../components/LinkButton";
import { Todo } from "../../components/Todo";
import { usePlacements } from "./notices/api";
import { hasPlacements, lacksPlacement } from "./notices/kinds";
import { UnfiledLetters } from "./suppliers/Letters";

/** What the buyer has to do in a purchase beside its tasks: register the contract, and say where the notices appeared. */
export default function CaseTodos({ detail }: CaseProps) {
  const { number } = detail.case;
  return (
    <>
      {detail.contract && !detail.contract.id && (
        <Todo title="登记合同" note="登记后，在合同页面办理验收、付款">
          <LinkButton to={`/contracts/new?case=${encodeURIComponent(number)}`} tabIndex={-1} aria-label="登记合同">
            登记
          </LinkButton>
        </Todo>
      )}
      {detail.procedure.tenders && <UnfiledLetters number={number} />}
      {hasPlacements(detail) && <LackingPlacements number={number} />}
    </>
  );
}

function LackingPlacements({ number }: { number: string }) {
  const { data } = usePlacements(number);
  const lacking = data?.may ? data.notices.filter(lacksPlacement) : [];
  if (lacking.length === 0) {
    return null;
  }
  return (
    <Todo title="登记公告发布情况" note={`${lacking.length} 份公告尚未登记`}>
      <Link to="?tab=notices" replace preventScrollReset>
        <Button tabIndex={-1} aria-label="登记公告发布情况">
          登记
        </Button>
      </Link>
    </Todo>
  );
}

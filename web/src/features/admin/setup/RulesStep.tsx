import { Alert, Button } from "antd";
import { errorMessage } from "../../../api/errors";
import { type StepProps, useChangeSetup } from "./api";
import { Items, itemsOf } from "./Items";

/** The setup step for the legal rules, the holiday calendar and the work list. Cases can start without changing any. */
export function RulesStep({ setup, onNext }: StepProps) {
  const change = useChangeSetup(setup);
  const admits = setup.groups.some((group) => group.key === "admission" && group.in_use);
  return (
    <>
      <Items items={itemsOf(setup, "rules", "calendar", "list").filter((item) => admits || item.key !== "list")} />
      {change.error && <Alert type="warning" showIcon title={errorMessage(change.error)} />}
      <div className="row">
        <Button
          type="primary"
          loading={change.isPending}
          onClick={() => change.mutate({ rules_checked: true }, { onSuccess: onNext })}
        >
          确认并继续
        </Button>
        <span className="muted">后续修改仅适用于修改后发起的办件</span>
      </div>
    </>
  );
}

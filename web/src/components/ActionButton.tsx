import { Button, type ButtonProps, Tooltip } from "antd";
import { useId } from "react";
import type { ActionOffer } from "../api/types";

interface Props extends Pick<ButtonProps, "type" | "size" | "icon" | "loading" | "aria-expanded" | "aria-label"> {
  offer: Pick<ActionOffer, "label" | "next" | "danger" | "allowed" | "why_not">;
  onClick: () => void;
}

/**
 * The button of an action. If the action is not allowed, the button can still be focused, and gives the reason in its
 * tooltip and to a screen reader. A disabled button could not do that.
 */
export function ActionButton({ offer, onClick, ...button }: Props) {
  const id = useId();
  const why = offer.allowed ? undefined : offer.why_not || "当前无法执行该操作";
  return (
    <>
      <Tooltip title={why ?? offer.next}>
        <Button
          {...button}
          danger={offer.danger && offer.allowed}
          aria-disabled={!offer.allowed}
          aria-describedby={why ? id : undefined}
          className={offer.allowed ? undefined : "button-off"}
          onClick={offer.allowed ? onClick : undefined}
        >
          {offer.label}
        </Button>
      </Tooltip>
      {why && (
        <span id={id} className="visually-hidden">
          不可用：{why}
        </span>
      )}
    </>
  );
}

import { useEffect, useRef, useState } from "react";

interface Props {
  label: string;
  /** What will be lost. */
  warning: string;
  yes: string;
  onYes: () => void;
}

/**
 * A button that asks before an irreversible action. The warning appears where the button was, so a double tap is
 * harmless.
 */
export function ConfirmButton({ label, warning, yes, onYes }: Props) {
  const [asking, setAsking] = useState<boolean>();
  const words = useRef<HTMLParagraphElement>(null);
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (asking !== undefined) {
      (asking ? words : button).current?.focus();
    }
  }, [asking]);
  if (!asking) {
    return (
      <button ref={button} type="button" className="r-button r-minor" onClick={() => setAsking(true)}>
        {label}
      </button>
    );
  }
  return (
    <div className="r-problem r-choices">
      <p ref={words} tabIndex={-1}>
        {warning}
      </p>
      <button type="button" className="r-button" onClick={() => setAsking(false)}>
        取消
      </button>
      <button
        type="button"
        className="r-button"
        onClick={() => {
          setAsking(undefined);
          onYes();
        }}
      >
        {yes}
      </button>
    </div>
  );
}

import { Button, Popconfirm } from "antd";
import { useSystemWrite } from "./api";

interface Props {
  label: string;
  /** Returns what to tell the user, if anything. */
  write: () => Promise<string | undefined>;
  /** The consequence, which the user must confirm. */
  confirm?: string;
  danger?: boolean;
}

/** A small button that makes one write. */
export function WriteButton({ label, write, confirm, danger }: Props) {
  const act = useSystemWrite(write);
  const button = (
    <Button size="small" danger={danger} loading={act.isPending} onClick={confirm ? undefined : () => act.mutate()}>
      {label}
    </Button>
  );
  if (!confirm) {
    return button;
  }
  return (
    <Popconfirm
      title={`${label}？`}
      description={<p className="system-confirm">{confirm}</p>}
      okText={label}
      okButtonProps={{ danger }}
      onConfirm={() => act.mutate()}
    >
      {button}
    </Popconfirm>
  );
}

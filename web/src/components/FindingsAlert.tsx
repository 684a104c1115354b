import { Alert, type AlertProps } from "antd";

interface Props {
  type?: AlertProps["type"];
  title: string;
  findings: { code: string; field?: string; message: string }[];
}

/** An alert that lists the messages of a check's findings below its title. */
export function FindingsAlert({ type = "warning", title, findings }: Props) {
  const items = findings.map((f) => <li key={f.code + f.field}>{f.message}</li>);
  return <Alert type={type} showIcon title={title} description={items.length > 0 && <ul>{items}</ul>} />;
}

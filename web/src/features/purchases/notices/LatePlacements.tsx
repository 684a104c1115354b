import { Alert } from "antd";
import { Fold } from "../../../components/Fold";
import { usePlacements } from "./api";

/** Warns of notices that appeared so late on the official procurement platform that a required period was cut short. */
export function LatePlacements({ number }: { number: string }) {
  const short = usePlacements(number).data?.notices.filter((n) => n.short) ?? [];
  if (short.length === 0) {
    return null;
  }
  return (
    <Fold title="公告延迟发布" summary={short.map((n) => n.label).join("、")} open={short.length === 1}>
      {short.map((n) => (
        <Alert key={n.id} type="warning" showIcon title={n.late} />
      ))}
    </Fold>
  );
}

import { Alert } from "antd";
import { Fold } from "../../../components/Fold";
import { usePlacements } from "./api";

/** Warns of periods that a late placement has cut short. */
export function LatePlacements({ number }: { number: string }) {
  const short = usePlacements(number).data?.notices.filter((n) => n.short) ?? [];
  if (short.length === 0) {
    return null;
  }
  return (
    <Fold title="公告发布晚了" summary={short.map((n) => n.label).join("、")} open={short.length === 1}>
      {short.map((n) => (
        <Alert key={n.id} type="warning" showIcon title={n.late} />
      ))}
    </Fold>
  );
}

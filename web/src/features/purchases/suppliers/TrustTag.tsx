import type { KnownSupplier } from "../../../api/types";

const words: Record<KnownSupplier["trust"], [string, string]> = {
  unproven: ["grey", "没有授权委托书"],
  waiting: ["yellow", "等待核实"],
  confirmed: ["accent", "已核实"],
  refused: ["red", "没有通过核实"],
};

/** Shows the verification status of a supplier. */
export function TrustTag({ of }: { of: KnownSupplier["trust"] }) {
  const [tone, text] = words[of];
  return <span className={`tag tag-${tone}`}>{text}</span>;
}

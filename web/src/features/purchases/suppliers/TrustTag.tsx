import type { KnownSupplier } from "../../../api/types";

const words: Record<KnownSupplier["trust"], [string, string]> = {
  unproven: ["grey", "未上传授权委托书"],
  waiting: ["yellow", "待核实"],
  confirmed: ["accent", "已核实"],
  refused: ["red", "核实未通过"],
};

/** Shows the verification status of a supplier. */
export function TrustTag({ of }: { of: KnownSupplier["trust"] }) {
  const [tone, text] = words[of];
  return <span className={`tag tag-${tone}`}>{text}</span>;
}

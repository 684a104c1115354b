import { Alert } from "antd";

interface Props {
  /** The ballot papers as HTML. */
  page: string | undefined;
  /** What the vote does with a ballot whose choice cannot be read. */
  rule: string | undefined;
}

/** Warns on screen that the district's own template does not print the vote's rule for spoiled ballots. */
export function SpoiledRuleWarning({ page, rule }: Props) {
  if (!page || !rule || page.replace(/<[^>]*>/g, "").includes(rule)) {
    return null;
  }
  return (
    <Alert
      type="warning"
      showIcon
      title="本区的表决票模板未印本次表决的计票规则，请核对后再发放"
      description={`本次表决中，${rule}票面写有“为无效票”等不同说法的，请系统管理员将模板中的该句改为 {{无法辨认的票}}。`}
    />
  );
}

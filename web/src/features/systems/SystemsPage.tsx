import { PageHead } from "../../components/PageHead";
import { SystemSection } from "./SystemSection";

export function Component() {
  return (
    <div className="page">
      <PageHead title="系统对接" help="为您负责的系统签发令牌、查看推送记录。" />
      <div className="panel">
        <SystemSection />
      </div>
    </div>
  );
}

import { SystemSection } from "./SystemSection";

export function Component() {
  return (
    <div className="page">
      <h1>对接系统</h1>
      <div className="panel">
        <SystemSection />
      </div>
    </div>
  );
}

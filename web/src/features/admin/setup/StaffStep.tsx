import { Link } from "react-router";
import { StaffSection } from "../StaffSection";
import type { StepProps } from "./api";
import { Items, itemsOf } from "./Items";

/** The setup step that imports the staff spreadsheet, and afterwards shows the units and accounts that exist. */
export function StaffStep({ setup }: StepProps) {
  const items = itemsOf(setup, "units", "accounts");
  if (items.some((item) => item.state === "missing")) {
    return (
      <>
        <StaffSection />
        <p className="muted">
          如无人员表，可逐个<Link to="/admin/units">新建单位</Link>、<Link to="/admin/users">新建账号</Link>。
        </p>
      </>
    );
  }
  return (
    <>
      <Items items={items} />
      <p>
        <Link to="/admin/staff">继续导入</Link>
      </p>
    </>
  );
}

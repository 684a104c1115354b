import type { ReactNode } from "react";
import type { StaffReport } from "../../api/types";
import { BadCells } from "../../components/TableSummary";
import { useUnitName } from "../../components/useUnitName";
import { Needs } from "./Needs";
import { dutyNames, levelNames, usePostTypes } from "./postTypes";
import { StaffContacts } from "./StaffContacts";
import "./setup.css";

/** Lists up to this length are shown at once; longer ones are folded. */
const short = 12;

/** Previews what the import of a staff spreadsheet would add, and which problems would remain. */
export function StaffPreview({ report, people }: { report: StaffReport; people: ReactNode }) {
  const builtIn = usePostTypes().data?.built_in ?? [];
  const unitName = useUnitName();
  const { units, custom, misplaced, vacancies, contacts } = report;
  const replaced = contacts.filter(
    ({ before: b, after: a }) =>
      (b.phone && a.phone) || (b.office_phone && a.office_phone) || (b.mail && a.mail) || (b.workplace && a.workplace),
  );
  const filled = contacts.filter((c) => !replaced.includes(c) && Object.values(c.after).some(Boolean));
  const parents = [...new Set(units.map((u) => u.parent ?? ""))];
  return (
    <div>
      {custom.length > 0 && (
        <p>
          新设岗位：
          {custom
            .map((c) => `${c.title}（${c.level ? `${levelNames[c.level]}，` : ""}${dutyNames(c.duties, builtIn)}）`)
            .join("、")}
          。导入后可在「岗位设置」中增减职责。
        </p>
      )}
      {misplaced.length > 0 && (
        <Part
          open={misplaced.length <= short}
          title={`请注意：${misplaced.length} 个岗位的任职单位有误，可以导入，但任职人员无法收到待办`}
        >
          <BadCells caption="任职单位有误的岗位" cells={misplaced} />
        </Part>
      )}
      <Vacancies vacancies={vacancies} />
      {units.length > 0 && (
        <Part open title={`新单位 ${units.length} 个`}>
          {parents.map((code) => {
            const below = units.filter((u) => u.parent === code);
            const name = units.find((u) => u.code === code)?.name ?? unitName(code);
            return (
              <Part key={code} open={units.length <= short} title={`${name}下属单位 ${below.length} 个`}>
                <p className="vacant-units">
                  {below.map((u) => (
                    <span key={u.code}>
                      {u.name} <span className="num muted">{u.code}</span>
                    </span>
                  ))}
                </p>
              </Part>
            );
          })}
        </Part>
      )}
      {report.people.length > 0 && (
        <Part open={report.people.length <= short} title={`任职人员 ${report.people.length} 人`}>
          {people}
        </Part>
      )}
      {replaced.length > 0 && (
        <Part open title={`请核对：${replaced.length} 人原有的联系方式将被覆盖`}>
          <StaffContacts contacts={replaced} />
        </Part>
      )}
      {filled.length > 0 && (
        <Part open={filled.length <= short} title={`补充联系方式 ${filled.length} 人`}>
          <StaffContacts contacts={filled} />
        </Part>
      )}
    </div>
  );
}

/** The posts that are vacant after an import. */
export function Vacancies({ vacancies }: Pick<StaffReport, "vacancies">) {
  return vacancies.map(({ district, needs }) => (
    <Part key={district} open={needs.length <= 3} title={`导入后，${district}仍有 ${needs.length} 种岗位空缺`}>
      <Needs needs={needs} />
    </Part>
  ));
}

function Part({ title, open, children }: { title: string; open: boolean; children: ReactNode }) {
  return (
    <details className="staff-part" open={open}>
      <summary>{title}</summary>
      {children}
    </details>
  );
}

import { Drawer } from "antd";
import { EmptyState, Loaded } from "../../components/Loaded";
import { longMoment } from "../../lib/dates";
import { type Register, type RegisterRow, useRow } from "./api";
import { CaseNumber, TextPair } from "./RowTable";

interface Props {
  district: string;
  of: Register;
  id: string;
  onClose: () => void;
}

/** Shows all columns of a row, and what each case changed. The URL names the row, so that a link opens it. */
export function RowDrawer({ district, of: register, id, onClose }: Props) {
  const row = useRow(district, register.title, id);
  return (
    <Drawer open onClose={onClose} title={row.data?.name ?? register.title} size={560} destroyOnHidden>
      <Loaded query={row}>
        {(r) =>
          r ? (
            <div className="stack">
              <dl className="pairs register-pairs">
                {register.columns.slice(1).map((c) => (
                  <TextPair key={c.title} title={c.title} text={r.values[c.title]} />
                ))}
                <TextPair title="记入单位" text={r.unit_name} />
                {r.state && <TextPair title="状态" text={r.state} />}
              </dl>
              <Entries of={r} />
            </div>
          ) : (
            <EmptyState
              title="本台账中未找到该记录"
              hint="链接可能不完整，或该记录不在您的查看范围内。可关闭后按名称搜索。"
            />
          )
        }
      </Loaded>
    </Drawer>
  );
}

function Entries({ of: r }: { of: RegisterRow }) {
  const numbered = r.entries.map((e, i) => ({ ...e, nth: r.entries.length - i }));
  return (
    <section className="register-entries" aria-labelledby="register-entries">
      <h3 id="register-entries">来源办件</h3>
      <ol>
        {numbered.map((e) => (
          <li key={e.nth}>
            <p>
              <CaseNumber of={e} />{" "}
              {e.imported_by ?? (e.visible ? e.title : <span className="muted">不在您的查看范围内</span>)}
            </p>
            <p className="muted num">
              {longMoment(e.at)} {e.nth === 1 ? "记入" : "更新"}
              {e.state && `，状态：${e.state}`}
            </p>
            {e.changes.map((c) => (
              <p key={c.name} className="pre">
                {c.name}：{c.before} → {c.after}
              </p>
            ))}
          </li>
        ))}
      </ol>
      <p className="muted">台账不能直接修改，由后续办件或导入更新。</p>
    </section>
  );
}

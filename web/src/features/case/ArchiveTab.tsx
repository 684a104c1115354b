import { Link } from "react-router";
import { EmptyState, Loaded } from "../../components/Loaded";
import { withBase } from "../../lib/base";
import { moment } from "../../lib/dates";
import { useArchive } from "./api";
import { ExportArchive } from "./ExportArchive";

/** Every paper of the case in one list, from the application to the last payment. */
export function ArchiveTab({ number }: { number: string }) {
  return (
    <div className="tab-pad stack">
      <ExportArchive number={number} />
      <Loaded query={useArchive(number)} rows={10}>
        {(parts) =>
          parts.length === 0 ? (
            <EmptyState title="还没有材料" hint="办理中公布的公告、上传的文件都会列在这里。" />
          ) : (
            parts.map((part) => (
              <section key={part.title} className="form-read">
                <h3>{part.title}</h3>
                <ul className="archive">
                  {part.papers.map((p) => (
                    <li key={`${p.link}${p.at}${p.what}`}>
                      {p.file ? <a href={withBase(p.link)}>{p.name}</a> : <Link to={p.link}>{p.name}</Link>}
                      <span className="muted">
                        <span className="num">{moment(p.at)}</span> {p.what}
                      </span>
                    </li>
                  ))}
                </ul>
              </section>
            ))
          )
        }
      </Loaded>
    </div>
  );
}

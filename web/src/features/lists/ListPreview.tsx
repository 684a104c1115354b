import { Loaded } from "../../components/Loaded";
import { useListPreview } from "./api";
import { Changes } from "./DiffView";
import "./lists.css";

/** The stages that comment on, decide or publish a change of the district's work list. */
const stages = ["hearing", "decision", "publication"];

/** Previews how a case will change the work list, and the notice that will announce it. */
export function ListPreview({ number, stage }: { number: string; stage?: string }) {
  return stages.includes(stage ?? "") ? <Preview number={number} /> : null;
}

function Preview({ number }: { number: string }) {
  const query = useListPreview(number);
  return (
    <Loaded query={query} rows={3}>
      {(preview) =>
        preview.title ? (
          <section className="list-preview" aria-label="公布预览">
            <h3>清单和公告预览</h3>
            <Changes changes={preview.changes} />
            <div className="list-notice">
              <p>
                <strong>{preview.title}</strong>
              </p>
              <p className="pre">{preview.text}</p>
            </div>
          </section>
        ) : null
      }
    </Loaded>
  );
}

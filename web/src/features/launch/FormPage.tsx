import { useQuery } from "@tanstack/react-query";
import { Link, useParams, useSearchParams } from "react-router";
import { api, data, dataAs } from "../../api/client";
import { keys } from "../../api/keys";
import { useProcedure, useProcedures } from "../../api/procedures";
import type { Draft, Procedure } from "../../api/types";
import { EmptyState, Loaded } from "../../components/Loaded";
import { FormEditor } from "./FormEditor";
import "./form.css";
import "./launch.css";

/** The application form of a procedure, fresh or from a draft. */
export function Component() {
  const { kind = "" } = useParams();
  const [search] = useSearchParams();
  // Only the draft that the page was opened with is loaded. A draft that the page creates must not reload it.
  const query = useProcedure(kind);
  const preparation = search.get("preparation");
  const cards = useProcedures();
  const card = cards.data?.find((c) => c.kind === kind);
  if (card && !card.may_start) {
    return (
      <div className="page">
        <div className="panel">
          <EmptyState
            title={`您不能发起「${card.name}」`}
            hint={card.why_not}
            action={<Link to="/launch">返回发起页</Link>}
          />
        </div>
      </div>
    );
  }
  if (preparation && query.data && card) {
    return <Prepared key={preparation} procedure={query.data} id={preparation} />;
  }
  return (
    <div className="page">
      <Loaded query={query} rows={10}>
        {(procedure) =>
          !cards.isPending && (
            <Opened
              key={kind}
              procedure={procedure}
              draft={search.get("draft") ?? undefined}
              title={search.get("title") ?? undefined}
              communities={search.getAll("community")}
            />
          )
        }
      </Loaded>
    </div>
  );
}

/** The form with what an assistant has filled in. */
function Prepared({ procedure, id }: { procedure: Procedure; id: string }) {
  const query = useQuery({
    queryKey: ["preparation", id],
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
    queryFn: () => data(api.GET("/api/v1/preparations/{id}", { params: { path: { id } } })),
  });
  return (
    <div className="page">
      <Loaded query={query} rows={10}>
        {(p) =>
          p.state === "submitted" ? (
            <EmptyState title={`${p.signer}已签发`} action={<Link to={`/cases/${p.case}`}>{p.case}</Link>} />
          ) : (
            <FormEditor procedure={procedure} preparation={p} communities={[]} />
          )
        }
      </Loaded>
    </div>
  );
}

interface Start {
  procedure: Procedure;
  draft?: string;
  title?: string;
  communities: string[];
}

function Opened({ procedure, draft, title, communities }: Start) {
  const query = useQuery({
    // The address changes when the first save creates the draft; that must not reload the form.
    queryKey: [...keys.draft("opened"), procedure.kind],
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
    queryFn: () =>
      draft
        ? dataAs<Draft>(api.GET("/api/v1/drafts/{id}", { params: { path: { id: draft } } }))
        : Promise.resolve(null),
  });
  return (
    <Loaded query={query} rows={10}>
      {(found) => (
        <FormEditor procedure={procedure} draft={found ?? undefined} title={title} communities={communities} />
      )}
    </Loaded>
  );
}

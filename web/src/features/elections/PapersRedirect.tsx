import { Navigate, useParams } from "react-router";

/** Leads the addresses of the former print pages to the documents of the case. */
export function Component() {
  const { number = "" } = useParams();
  return <Navigate replace to={`/cases/${encodeURIComponent(number)}?tab=documents`} />;
}

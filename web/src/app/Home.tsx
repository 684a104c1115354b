import { Navigate } from "react-router";
import { firstPage } from "./firstPage";
import { useMe } from "./session";

/** Leads to the first page of the user. */
export function Home() {
  return <Navigate to={firstPage(useMe())} replace />;
}

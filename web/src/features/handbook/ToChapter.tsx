import { useQuery } from "@tanstack/react-query";
import { matchPath, Navigate } from "react-router";
import { Starting } from "../../app/Fallbacks";
import { caseQuery } from "../../components/useCase";
import { chapterOfProcedure, chapterOfScreen } from "./chapters";
import { contentsPage } from "./pages";

/** Goes to the chapter of a screen. For a case or an application, that is the chapter of its procedure, if it has one. */
export function ToChapter({ screen }: { screen: string }) {
  const number = matchPath("/cases/:number", screen)?.params.number;
  const detail = useQuery({ ...caseQuery(number ?? ""), enabled: Boolean(number), retry: false });
  if (detail.isLoading) {
    return <Starting />;
  }
  const kind = detail.data?.case.kind ?? matchPath("/launch/:kind", screen)?.params.kind ?? "";
  return <Navigate to={`/handbook/${chapterOfProcedure(kind) ?? chapterOfScreen(screen) ?? contentsPage}`} replace />;
}

import type { ReactNode } from "react";
import { useLocation } from "react-router";
import { withBase } from "../lib/base";

interface Props {
  /** A file of docs/handbook without its extension, with a heading if wanted: "cases#登录". Without it, the chapter of the current screen. */
  page?: string;
  /** The path of the screen whose chapter is wanted, if that is not the current one. */
  screen?: string;
  className?: string;
  children?: ReactNode;
}

/** A link to the handbook. It opens a tab of its own, so that a half-filled form stays as it is. */
export function HandbookLink({ page, screen, className, children = "手册" }: Props) {
  const { pathname } = useLocation();
  const path = page ? `/handbook/${page}` : `/handbook?for=${encodeURIComponent(screen ?? pathname)}`;
  return (
    <a href={withBase(path)} target="_blank" rel="noopener" className={className}>
      {children}
    </a>
  );
}

import { Markdown } from "markdown-to-jsx/react";
import { Children, type ComponentProps, Fragment, memo } from "react";
import { Link } from "react-router";
import { anchorOf, pathOfLink, pictureUrl } from "./pages";

/** Renders a page of the handbook. HTML in its Markdown stays text. */
export const Chapter = memo(function Chapter({ page, markdown }: { page: string; markdown: string }) {
  const overrides = { a: { component: PageLink, props: { page } }, img: Picture, table: Table, td: Cell };
  return (
    <Markdown
      options={{ disableParsingRawHTML: true, disableAutoLink: true, slugify: anchorOf, wrapper: Fragment, overrides }}
    >
      {markdown}
    </Markdown>
  );
});

function PageLink({ page, href = "", children }: ComponentProps<"a"> & { page: string }) {
  if (href.startsWith("https://")) {
    return (
      <a href={href} target="_blank" rel="noreferrer">
        {children}
      </a>
    );
  }
  return <Link to={pathOfLink(page, href)}>{children}</Link>;
}

/** A screenshot. A click opens it in full size, which a phone needs. */
function Picture({ src = "", alt }: ComponentProps<"img">) {
  const url = pictureUrl(src);
  return (
    <a href={url} target="_blank" rel="noopener" className="handbook-picture">
      <img src={url} alt={alt} />
    </a>
  );
}

function Table({ children }: ComponentProps<"table">) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a table that is wider than the screen must scroll by keyboard
    <div className="table-scroll" tabIndex={0}>
      <table className="plain-table">{children}</table>
    </div>
  );
}

/** A cell keeps a width that can be read, unless it holds only a number or a mark. */
function Cell({ children, style }: ComponentProps<"td">) {
  const isShort = Children.toArray(children).join("").length <= 2;
  return (
    <td className={isShort ? "nowrap" : undefined} style={style}>
      {children}
    </td>
  );
}

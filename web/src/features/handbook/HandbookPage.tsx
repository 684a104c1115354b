import { useQuery } from "@tanstack/react-query";
import { Button } from "antd";
import { useEffect } from "react";
import { Link, NavLink, useLocation, useParams, useSearchParams } from "react-router";
import { EmptyState, Loaded } from "../../components/Loaded";
import { SearchField } from "../../components/SearchField";
import { Chapter } from "./Chapter";
import "./handbook.css";
import { anchorOf, contentsPage, listParts, readPage, splitSections } from "./pages";
import { Results } from "./Results";
import { ToChapter } from "./ToChapter";

const parts = listParts();

/** Decodes the part of an address after #. Unlike decodeURIComponent, it accepts any text. */
const decodeAnchor = (hash: string) => new URLSearchParams(`id=${hash.slice(1)}`).get("id") ?? "";

/** The handbook. It needs no session, so that it can be read by somebody who cannot sign in. */
export function Component() {
  const { page = contentsPage } = useParams();
  const [params, setParams] = useSearchParams();
  const query = params.get("q") ?? "";
  const screen = params.get("for");
  if (screen) {
    return <ToChapter screen={screen} />;
  }

  return (
    <div className="handbook">
      <header className="handbook-top">
        <Link to="/handbook" className="handbook-name">
          手册目录
        </Link>
        <search>
          <SearchField
            value={query}
            onSearch={(text) => setParams(text ? { q: text } : {}, { replace: Boolean(query) })}
            placeholder="搜索手册"
            label="搜索手册"
            width="100%"
          />
        </search>
        <Button onClick={() => window.print()}>打印</Button>
        <Link to="/">进入共治</Link>
      </header>
      <Contents page={page} />
      <main className="handbook-text">{query ? <Results query={query} /> : <Page page={page} />}</main>
    </div>
  );
}

/** The list of all pages beside the text, with the part of the current page unfolded. */
function Contents({ page }: { page: string }) {
  return (
    <nav className="handbook-contents" aria-label="章节目录">
      {parts.map(({ reader, pages }) => (
        <details key={reader} open={pages.some(({ name }) => name === page)}>
          <summary>{reader}</summary>
          {pages.map(({ name, title }) => (
            <NavLink key={name} to={`/handbook/${name}`}>
              {title}
            </NavLink>
          ))}
        </details>
      ))}
    </nav>
  );
}

function Page({ page }: { page: string }) {
  const text = useQuery({ queryKey: ["handbook", page], queryFn: () => readPage(page) });
  return (
    <Loaded query={text}>
      {(markdown) =>
        markdown === null ? (
          <EmptyState title="未找到该页" action={<Link to="/handbook">打开目录</Link>} />
        ) : (
          <Text page={page} markdown={markdown} />
        )
      }
    </Loaded>
  );
}

/** A page with this many sections starts with links to them. */
const manySections = 6;

function Text({ page, markdown }: { page: string; markdown: string }) {
  const location = useLocation();
  const sections = splitSections(markdown);
  const headings = sections.filter(({ level }) => level === 2).map(({ heading }) => heading);
  useEffect(() => {
    const heading = document.getElementById(decodeAnchor(location.hash));
    if (heading) {
      heading.scrollIntoView();
    } else {
      window.scrollTo(0, 0);
    }
  }, [location]);
  return (
    <>
      <title>{`${sections[0]?.heading} · 共治`}</title>
      {headings.length >= manySections && (
        <nav className="handbook-sections" aria-label="本页目录">
          {headings.map((heading) => (
            <Link key={heading} to={`#${anchorOf(heading)}`}>
              {heading}
            </Link>
          ))}
        </nav>
      )}
      <Chapter page={page} markdown={markdown} />
    </>
  );
}

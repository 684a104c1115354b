import { useQuery } from "@tanstack/react-query";
import { Link } from "react-router";
import { EmptyState, Loaded } from "../../components/Loaded";
import { pageNames, readPage } from "./pages";
import { listPassages, type Passage, search, splitMatches, splitTerms } from "./search";

async function readPassages(): Promise<Passage[]> {
  const pages = await Promise.all(pageNames.map(async (name) => listPassages(name, (await readPage(name)) ?? "")));
  return pages.flat();
}

/** Lists the passages that match a query. The first search fetches all pages. */
export function Results({ query }: { query: string }) {
  const passages = useQuery({ queryKey: ["handbook"], queryFn: readPassages, staleTime: Number.POSITIVE_INFINITY });
  return (
    <>
      <h1>查找“{query}”</h1>
      <Loaded query={passages}>{(all) => <Hits passages={all} query={query} />}</Loaded>
    </>
  );
}

function Hits({ passages, query }: { passages: Passage[]; query: string }) {
  const hits = search(passages, query);
  const terms = splitTerms(query);
  if (hits.length === 0) {
    return <EmptyState title="未找到相关内容" hint="请减少关键词，或使用页面上的名称搜索。" />;
  }
  return (
    <ol className="handbook-hits">
      {hits.map((hit) => (
        <li key={hit.place}>
          <Link to={`/handbook/${hit.place}`}>{hit.title}</Link>
          <p>
            {splitMatches(hit.excerpt, terms).map(({ start, text, matches }) =>
              matches ? <mark key={start}>{text}</mark> : text,
            )}
          </p>
        </li>
      ))}
    </ol>
  );
}

import { useQuery } from "@tanstack/react-query";
import { api, data } from "../../api/client";
import { keys } from "../../api/keys";
import type { Notice } from "../../api/types";
import { Loaded } from "../../components/Loaded";
import { ResultBars } from "./ResultBars";

const results = ["provisional", "result"];

/** The result of the vote that a notice announces: what everybody asks first, with its bars. */
export function VoteResult({ notice: n }: { notice: Notice }) {
  return n.public_page && results.includes(n.what ?? "") ? <Result number={n.case} from={n.from} /> : null;
}

function Result({ number, from }: { number: string; from: string }) {
  const query = useQuery({
    queryKey: keys.poll(number, "public"),
    queryFn: () => data(api.GET("/api/v1/public/polls/{number}", { params: { path: { number } } })),
  });
  return (
    <Loaded query={query} rows={6}>
      {({ result, headline, bars }) =>
        // After a recount the bars are no longer those of the earlier notice; its text keeps what it announced.
        result && bars && Date.parse(result.at) <= Date.parse(from) ? (
          <section className="notice-result" aria-label="计票结果">
            <p className="notice-headline">{headline}</p>
            <ResultBars bars={bars} />
          </section>
        ) : null
      }
    </Loaded>
  );
}

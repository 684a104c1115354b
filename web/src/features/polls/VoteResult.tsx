import type { SlotProps } from "../../app/feature";
import { Loaded } from "../../components/Loaded";
import { usePublicPoll } from "./api";
import { ResultBars } from "./ResultBars";

/** Shows the result of the vote that a notice announces, as a headline and bars. */
export default function VoteResult({ notice }: SlotProps["noticeFigures"]) {
  const { case: number, from } = notice;
  const query = usePublicPoll(number);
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

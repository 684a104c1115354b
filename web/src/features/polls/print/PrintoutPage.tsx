import type { ReactNode } from "react";
import { ApiError } from "../../../api/errors";
import type { PollHead } from "../../../api/types";
import { AddressWarning } from "../../../components/AddressWarning";
import { EmptyState, Loaded } from "../../../components/Loaded";
import { MorePrintouts } from "./MorePrintouts";
import { PollPrint } from "./PollPrint";
import type { PrintoutPages } from "./usePrintouts";

interface Props<T> {
  pages: PrintoutPages<T>;
  empty: string;
  hint: string;
  children: (poll: PollHead, item: T) => ReactNode;
}

/** The layout of a printout with one sheet per voter. Only loaded sheets are printed. */
export function PrintoutPage<T>({ pages, empty, hint, children }: Props<T>) {
  const n = pages.data?.items.length ?? 0;
  if (pages.error instanceof ApiError && pages.error.status === 409) {
    return (
      <PollPrint ready={false}>
        <EmptyState title="现在还不能打印" hint={pages.error.sentence} />
      </PollPrint>
    );
  }
  return (
    <PollPrint ready={n > 0} note={pages.data && <MorePrintouts n={n} pages={pages} />}>
      <AddressWarning address={pages.data?.poll.public_link} />
      <Loaded query={pages} rows={12}>
        {({ poll, items }) =>
          items.length === 0 ? (
            <EmptyState title={empty} hint={hint} />
          ) : (
            <main>{items.map((item) => children(poll, item))}</main>
          )
        }
      </Loaded>
    </PollPrint>
  );
}

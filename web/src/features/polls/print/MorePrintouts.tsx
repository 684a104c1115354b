import { Button } from "antd";

interface Props {
  n: number;
  pages: { hasNextPage: boolean; isFetchingNextPage: boolean; fetchNextPage: () => unknown };
}

/** Shows how many sheets are loaded, and loads more. Only loaded sheets are printed. */
export function MorePrintouts({ n, pages }: Props) {
  return (
    <>
      已备好 {n} 份{" "}
      {pages.hasNextPage && (
        <Button size="small" loading={pages.isFetchingNextPage} onClick={() => pages.fetchNextPage()}>
          再备 100 份
        </Button>
      )}
    </>
  );
}

import type { Schemas } from "../../api/types";

type Part = Schemas["ArchivePart"];

/** A file of the archive, or a link to a page, with the title of its part. */
export type Paper = Part["papers"][number] & { part: string };

/**
 * Divides the archive of a case into its own papers and those of its child cases. It leaves out what the page shows elsewhere: the
 * notices, the case's generated documents, and links to the page itself.
 */
export function dividePapers(parts: Part[], number: string, children: string[]): { own: Paper[]; inChildren: Paper[] } {
  const isElsewhere = ({ link }: Paper) => {
    const { pathname, searchParams } = new URL(link, "file:///");
    const isOwnDocument = pathname.includes("/documents/") && searchParams.get("case") === number;
    return isOwnDocument || pathname.startsWith("/notices/") || pathname.startsWith("/cases/");
  };
  const papers = parts
    .flatMap(({ title, papers }) => papers.map((paper) => ({ ...paper, part: title })))
    .filter((paper) => !isElsewhere(paper));
  const isOfChild = (paper: Paper) => children.some((child) => paper.part.endsWith(child));
  return { own: papers.filter((paper) => !isOfChild(paper)), inChildren: papers.filter(isOfChild) };
}

/** Chooses the groups of files that are open at first: in their order, those that still fit into a page. `sizes` are their rows. */
export function chooseOpenGroups(sizes: number[]): boolean[] {
  let rows = 16;
  return sizes.map((size) => {
    const fits = size <= rows;
    rows -= fits ? size : 0;
    return fits;
  });
}

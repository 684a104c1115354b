import type { CaseDetail } from "../../api/types";

const attempts = 10;
const pause = () => new Promise<void>((resolve) => setTimeout(resolve, 300));

/**
 * Returns the address of the user's own task in the case that his answer has just opened below a parent, as it was
 * before that answer. The child begins a moment after the answer. If it takes longer, its task is left to the desk.
 */
export async function findChildTask(parent: CaseDetail, read: (number: string) => Promise<CaseDetail>, wait = pause) {
  const childrenOf = (detail: CaseDetail) => detail.family?.children?.map((c) => c.number) ?? [];
  const known = childrenOf(parent);
  let child: string | undefined;
  for (let i = 0; i < attempts; i++) {
    child ??= childrenOf(await read(parent.case.number)).find((number) => !known.includes(number));
    const tasks = child ? (await read(child)).tasks : [];
    if (child && tasks.length > 0) {
      const own = tasks.find((t) => t.my && t.state === "open" && !t.optional);
      return own && `/cases/${encodeURIComponent(child)}?act=${encodeURIComponent(own.id)}`;
    }
    await wait();
  }
  return undefined;
}

/** Ignores the second half of a double tap or click. It would repeat the first, or land on the screen that this opens. */
export function onSingleTap(act: () => void) {
  return ({ detail }: { detail: number }) => {
    if (detail < 2) {
      act();
    }
  };
}

import type { ChangeEvent, Ref } from "react";

interface Props {
  ref: Ref<HTMLInputElement>;
  accept?: string;
  label?: string;
  onFile: (file: File) => void;
}

/** A hidden input for one file, which a button opens through the ref. */
export function FileInput({ ref, accept, label, onFile }: Props) {
  const take = (e: ChangeEvent<HTMLInputElement>) => {
    const file = e.target.files?.[0];
    if (file) {
      onFile(file);
    }
    e.target.value = ""; // the same file may be chosen again, mended
  };
  return <input ref={ref} type="file" hidden accept={accept} aria-label={label} onChange={take} />;
}

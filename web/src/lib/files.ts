const maxFileBytes = 20 * 1024 * 1024;

/** Spares the upload of a file that the server would refuse for its size. Only the server judges the type, by the content. */
export function fileProblem(size: number): string | undefined {
  if (size > maxFileBytes) {
    return `文件 ${formatBytes(size)}，超过 20 MB 的上限。请压缩或拆分后上传。`;
  }
  if (size === 0) {
    return "文件内容为空，请重新保存或下载后上传。";
  }
  return undefined;
}

const units = ["KB", "MB", "GB", "TB"];

/** Formats a size with the largest unit that fits. */
export function formatBytes(n: number): string {
  if (n < 1024) {
    return `${n} B`;
  }
  let value = n / 1024;
  let unit = 0;
  while (value >= 1024 && unit < units.length - 1) {
    value /= 1024;
    unit++;
  }
  return `${value < 10 ? value.toFixed(1) : Math.round(value)} ${units[unit]}`;
}

/** Downloads a text as a file. */
export function saveText(name: string, text: string, type = "application/json"): void {
  saveBlob(name, new Blob([text], { type }));
}

export function saveBlob(name: string, content: Blob): void {
  const url = URL.createObjectURL(content);
  const link = document.createElement("a");
  link.href = url;
  link.download = name;
  link.click();
  // Some browsers read the content after click has returned.
  window.setTimeout(() => URL.revokeObjectURL(url), 60_000);
}

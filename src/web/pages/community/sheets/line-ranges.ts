/** Formats line numbers as ranges, such as `1, 5–7, 9`. */
export function formatRanges(lines: readonly number[]): string {
  const firsts = lines.filter((line, at) => lines[at - 1] !== line - 1);
  const lasts = lines.filter((line, at) => lines[at + 1] !== line + 1);
  return firsts.map((first, at) => (first === lasts[at] ? first : `${first}–${lasts[at]}`)).join(', ');
}

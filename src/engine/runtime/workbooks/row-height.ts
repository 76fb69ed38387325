// Estimates how high a row of wrapped text is. LibreOffice does not work that out when it opens a file.

/** In points. Excel allows no higher row. */
const HEIGHT = { line: 15, most: 409 };
/** The characters of a column's width that its indent and its edges take. */
const PADDING = 2;

/** Lines break between words, and inside a word that is longer than a line. */
function countLines(paragraph: string, room: number): number {
  let lines = 1;
  let used = -1;
  for (const { length } of paragraph.split(' ')) {
    const startsLine = used > 0 && used + 1 + length > room;
    used = startsLine ? length : used + 1 + length;
    const broken = Math.max(0, Math.ceil(used / room) - 1);
    lines += Number(startsLine) + broken;
    used -= broken * room;
  }
  return lines;
}

/**
 * Returns the row's attribute, which is empty if one line is enough.
 * @param widths Of the cells, in characters.
 */
export function writeRowHeight(cells: readonly unknown[], widths: readonly number[]): string {
  const lines = cells.map((cell, index) => {
    const room = Math.max(1, (widths[index] ?? 0) - PADDING);
    if (typeof cell !== 'string' || (cell.length <= room && !cell.includes('\n'))) return 1;
    return cell.split('\n').reduce((sum, paragraph) => sum + countLines(paragraph, room), 0);
  });
  const most = Math.max(1, ...lines);
  return most === 1 ? '' : ` ht="${Math.min(HEIGHT.most, most * HEIGHT.line)}" customHeight="1"`;
}

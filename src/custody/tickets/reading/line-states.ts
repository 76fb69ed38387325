// What a cell says about its line: whether the load came in, went out or was cancelled.
import { headingWords, parseStateWord, recogniseHeading, saysCancelled, saysNo, WARNING_WORDS } from './vocabulary.ts';

/** Whether a cell's line should be imported. Undefined unless a known heading and a known word make that certain. */
export function shouldImportLine(heading: string, cell: string): boolean | undefined {
  const known = recogniseHeading(heading)?.column;
  const state = lineStateFromCell(heading, cell);
  if (known === 'void') return saysNo(cell);
  if (known === 'remark') return state ? state === 'incoming' : WARNING_WORDS.test(cell) ? undefined : true;
  if (known !== 'direction' && known !== 'status' && known !== 'type') return undefined;
  return cell === '' || (state && state === 'incoming');
}

/** The line's state according to this cell, if the cell contains a known word. */
export function lineStateFromCell(heading: string, cell: string): ReturnType<typeof parseStateWord> {
  const known = recogniseHeading(heading)?.column;
  if (saysCancelled(cell) || (headingWords(heading).some(saysCancelled) && !saysNo(cell))) return 'cancelled';
  // In a direction column, O, A and S mean out, Ausgang and saída. In a status column they could mean anything.
  return parseStateWord(known === 'direction' ? cell.replace(/^[oas]$/i, 'out') : cell);
}

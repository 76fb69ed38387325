// Keeps the direction of typed text from running on into the words around it (Unicode's UAX #9). Text without
// right-to-left letters or direction marks is never changed.

const FIRST_STRONG_ISOLATE = '\u2068';
const POP_ISOLATE = '\u2069';
const POP_EMBEDDING = '\u202c';

/** The blocks of right-to-left scripts, and the right-to-left mark. */
const RIGHT_TO_LEFT = /[\u0590-\u08ff\u200f\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;
/** The invisible marks that open or close an embedding, an override or an isolate. */
const MARK = /[\u202a-\u202e\u2066-\u2069]/u;
const DIRECTED = new RegExp(`${RIGHT_TO_LEFT.source}|${MARK.source}`, 'u');
/** A line break ends every mark, so each line is treated by itself. */
// oxlint-disable-next-line no-control-regex -- these control characters separate paragraphs too
const LINE = /[^\n\r\u001c-\u001e\u0085\u2029]+/gu;

/** Whether a text has anything that could change the order of its neighbours. */
const affectsDirection = (text: string): boolean => DIRECTED.test(text);

/** The `dir` attribute of an element that holds this text. Ordinary text needs none. */
export function directionOf(text: string): 'ltr' | 'rtl' | undefined {
  if (!affectsDirection(text)) return undefined;
  return RIGHT_TO_LEFT.test(/[\p{L}\u200e\u200f]/u.exec(text)?.[0] ?? '') ? 'rtl' : 'ltr';
}

/** Splits a text so that each mark is a piece of its own. */
export const splitAtMarks = (text: string): string[] => text.split(new RegExp(`(${MARK.source})`, 'u'));

/** Also reports whether anything that affects direction is left outside isolates. */
function pairMarks(line: string): { readonly paired: string; readonly isExposed: boolean } {
  const pieces = splitAtMarks(line);
  const open: { readonly at: number; readonly closer: string }[] = [];
  for (const [at, piece] of pieces.entries()) {
    if (!MARK.test(piece)) continue;
    if (piece === open[open.length - 1]?.closer) open.pop();
    else if (piece === POP_ISOLATE || piece === POP_EMBEDDING) pieces[at] = '';
    else open.push({ at, closer: piece >= '\u2066' ? POP_ISOLATE : POP_EMBEDDING });
  }
  for (const { at } of open) pieces[at] = '';
  let depth = 0;
  const isExposed = pieces.some((piece) => {
    if (piece === POP_ISOLATE) depth -= 1;
    else if (/[\u2066-\u2068]/u.test(piece)) depth += 1;
    else return depth === 0 && affectsDirection(piece);
    return false;
  });
  return { paired: pieces.join(''), isExposed };
}

/**
 * Leaves out marks that open and never close, or close and never opened. Closing them at the end would not do, because
 * our own words may already have been joined to the text.
 */
export const dropUnpairedMarks = (text: string): string =>
  MARK.test(text) ? text.replaceAll(LINE, (line) => pairMarks(line).paired) : text;

/** Makes a text read in its own direction, without any effect on its neighbours. Doing it twice changes nothing. */
export function isolate(text: string): string {
  if (!affectsDirection(text)) return text;
  return text.replaceAll(LINE, (line) => {
    const { paired, isExposed } = pairMarks(line);
    // Spaces at either end separate the text from its neighbours, so they stay outside.
    return isExposed ? paired.replace(/\S(?:.*\S)?/su, `${FIRST_STRONG_ISOLATE}$&${POP_ISOLATE}`) : paired;
  });
}

/** For a message that will be stored or compared, not shown. */
export const withoutIsolates = (text: string): string => text.replaceAll(/[\u2066-\u2069]/gu, '');

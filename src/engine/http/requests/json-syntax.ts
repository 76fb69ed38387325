// Finds where a text stops being JSON.

const STRING = /"(?:[^"\\]|\\.)*"?/gs;
/** Ends where a value must begin, but none does. */
const NO_VALUE = /(?:^|[,:]|\[(?![ \t\r\n]*\]))[ \t\r\n]*(?![ \t\r\n\d{["-]|true|false|null)/;

/** `JSON.parse` gives the position of every error except a missing or misspelt value. */
function findOffset(text: string, { message }: SyntaxError): number {
  const given = / at position (\d+) \(line \d+ column \d+\)$/.exec(message)?.[1];
  if (given !== undefined) return Number(given);
  const found = NO_VALUE.exec(text.replace(STRING, ({ length }) => '0'.repeat(length)));
  return found ? found.index + found[0].length : text.length;
}

/** Lines and columns count from 1. */
export function locateSyntaxError(text: string, error: SyntaxError): { line: number; column: number } {
  const before = text.slice(0, findOffset(text, error));
  return { line: before.split('\n').length, column: before.length - before.lastIndexOf('\n') };
}

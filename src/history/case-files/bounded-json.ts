// Measures JSON before it is parsed, because parsing a text of brackets takes fifty times its size in memory.
import { caseFileRejections as rejections } from './rejections.ts';

/** Commands are nested at most 32 deep, and an entry adds a few levels. */
const DEEPEST = 48;

/**
 * Checks each text's depth, and the number of values in all of them. It does not check their syntax.
 * @throws Rejection NotACaseFile, CaseFileTooLarge
 */
export function assertBoundedJson(texts: readonly string[], mostValues: number): void {
  let values = 0;
  for (const text of texts) {
    let depth = 0;
    let isInString = false;
    for (let at = 0; at < text.length; at += 1) {
      const sign = text[at];
      if (sign === '"') isInString = !isInString;
      else if (isInString) at += sign === '\\' ? 1 : 0;
      else if (sign === ']' || sign === '}') depth -= 1;
      else if (sign === '[' || sign === '{' || sign === ',') {
        if (sign !== ',' && (depth += 1) > DEEPEST) throw rejections.NotACaseFile();
        if ((values += 1) > mostValues) throw rejections.CaseFileTooLarge();
      }
    }
  }
}

// Sentences with links and emphasis. They are lists of parts, so that each language can place these freely.

export interface Marked {
  readonly text: string;
  readonly to?: string | undefined;
  readonly strong?: boolean;
}

export type Part = string | Marked;
export type Sentence = readonly Part[];

/** Turns words into a link. The caller supplies the URL, and the translation supplies the words. */
export type Link = (text: string, how?: 'strong') => Part;

/** Strips a sentence's links and emphasis. */
export const toPlainText = (sentence: Sentence): string =>
  sentence.map((part) => (typeof part === 'string' ? part : part.text)).join('');

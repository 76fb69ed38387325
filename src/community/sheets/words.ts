/** The words of a cell, without case, accents and punctuation. */
export const toNormalisedWords = (text: string): string[] =>
  text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\u0300-\u036f]/g, '')
    .replaceAll('ß', 'ss')
    .match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];

// Compares texts of the charter. Line endings, and white space around the text, make no difference.

export const canonicalCharterText = (text: string): string => text.replaceAll(/\r\n?/g, '\n').trim();

export const isCharterText = ({ charterText }: { readonly charterText: string }, text: string): boolean =>
  canonicalCharterText(charterText) === canonicalCharterText(text);

// Sentences with links and emphasis in them. Texts of `words` are made of these parts, so that each language puts them where they belong.

export interface Marked {
  readonly text: string;
  readonly to?: string | undefined;
  readonly strong?: boolean;
}

export type Part = string | Marked;
export type Sentence = readonly Part[];

/** Makes a link of some words. The address is known to who calls, the words to the language. */
export type Link = (text: string, how?: 'strong') => Part;

export const linkTo =
  (to: string | undefined): Link =>
  (text, how) => ({ text, to, ...(how === 'strong' ? { strong: true } : {}) });

/** What matters most of a sentence: its figure. */
export const strong = (text: string): Part => ({ text, strong: true });

/** Without links and emphasis: for labels and tests. */
export const plain = (sentence: Sentence): string =>
  sentence.map((part) => (typeof part === 'string' ? part : part.text)).join('');

function Said({ part, links }: { readonly part: Part; readonly links: boolean }) {
  if (typeof part === 'string') return <>{part}</>;
  const text = part.strong ? <b>{part.text}</b> : part.text;
  return links && part.to !== undefined ? <a href={part.to}>{text}</a> : <>{text}</>;
}

/** `links`: false where nothing can be opened, as on a wall. */
export const Phrase = ({ of, links = true }: { readonly of: Sentence; readonly links?: boolean }) => (
  <>
    {of.map((part) => (
      <Said part={part} links={links} />
    ))}
  </>
);

// Sentences with links and emphasis. Texts are built from these parts, so that each language can place them freely.

export interface Marked {
  readonly text: string;
  readonly to?: string | undefined;
  readonly strong?: boolean;
}

export type Part = string | Marked;
export type Sentence = readonly Part[];

/** Turns words into a link. The caller supplies the URL, and the translation supplies the words. */
export type Link = (text: string, how?: 'strong') => Part;

export const linkTo =
  (to: string | undefined): Link =>
  (text, how) => ({ text, to, ...(how === 'strong' ? { strong: true } : {}) });

/** Emphasises the most important part of a sentence, usually a figure. */
export const strong = (text: string): Part => ({ text, strong: true });

/** Strips a sentence's links and emphasis, for labels and tests. */
export const toPlainText = (sentence: Sentence): string =>
  sentence.map((part) => (typeof part === 'string' ? part : part.text)).join('');

function SentencePart({ part, links }: { readonly part: Part; readonly links: boolean }) {
  if (typeof part === 'string') return <>{part}</>;
  const text = part.strong ? <b>{part.text}</b> : part.text;
  return links && part.to !== undefined ? <a href={part.to}>{text}</a> : <>{text}</>;
}

/** Renders a sentence. Set `links` to false where nothing can be clicked, such as on the wall display. */
export const Phrase = ({ of, links = true }: { readonly of: Sentence; readonly links?: boolean }) => (
  <>
    {of.map((part) => (
      <SentencePart part={part} links={links} />
    ))}
  </>
);

// Renders sentences with links and emphasis.
import type { Link, Part, Sentence } from '#messages';

export const linkTo =
  (to: string | undefined): Link =>
  (text, how) => ({ text, to, ...(how === 'strong' ? { strong: true } : {}) });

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

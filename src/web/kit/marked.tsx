// Renders text with its newly added words highlighted.
import { NEW_TEXT_MARKERS } from './clause.ts';

const PART = new RegExp(`(${NEW_TEXT_MARKERS[0]}[^${NEW_TEXT_MARKERS[1]}]*${NEW_TEXT_MARKERS[1]})`);

export const HighlightedText = ({ text }: { readonly text: string }) => (
  <>{text.split(PART).map((part) => (part.startsWith(NEW_TEXT_MARKERS[0]) ? <ins>{part.slice(1, -1)}</ins> : part))}</>
);

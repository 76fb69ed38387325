// Renders text with its newly added words highlighted.
import { NEW } from './clause.ts';

const PART = new RegExp(`(${NEW[0]}[^${NEW[1]}]*${NEW[1]})`);

export const hasNew = (text: string): boolean => text.includes(NEW[0]);
export const Marked = ({ text }: { readonly text: string }) => (
  <>{text.split(PART).map((part) => (part.startsWith(NEW[0]) ? <ins>{part.slice(1, -1)}</ins> : part))}</>
);

// Renders an author's Markdown as elements. Raw HTML is never parsed or injected, so it appears as text.
import MarkdownIt, { type Token } from 'markdown-it';
import { h, type ComponentChildren } from 'preact';
import { directionOf, dropUnpairedMarks } from '#messages';

const parser = new MarkdownIt({ html: false, linkify: true }).disable(['image', 'table', 'code', 'reference']);
parser.validateLink = (address) => /^(https?:\/\/|mailto:|\/(?![/\\]))/i.test(address);

/** A marker such as `[1]` refers to the quote or medium with that number. */
const MARKER = /\[([1-9]\d{0,3})\]/;

export const formatCitationMarker = (number: number): string => `[${number}]`;

/** One top-level block of a story's text: a paragraph, heading, list or block quote. */
export interface Passage {
  readonly tokens: readonly Token[];
  /** The numbers of the markers, such as `[1]`, in this passage, in order. */
  readonly numbers: readonly number[];
}

const flattenTokens = (tokens: readonly Token[]): Token[] => tokens.flatMap((token) => token.children ?? token);

const findMarkerNumbers = (text: string): number[] =>
  text
    .split(MARKER)
    .filter((_, index) => index % 2 === 1)
    .map(Number);

export function parsePassages(text: string): Passage[] {
  const passages: Passage[] = [];
  let open: Token[] = [];
  for (const token of parser.parse(text, {})) {
    open.push(token);
    if (token.level > 0 || token.nesting > 0) continue;
    const tokens = flattenTokens(open);
    passages.push({
      tokens,
      numbers: tokens.flatMap(({ type, content }) => (type === 'text' ? findMarkerNumbers(content) : [])),
    });
    open = [];
  }
  return passages;
}

/** Replaces each marker. If `replace` returns undefined, the marker stays as typed. */
const replaceMarkers = <T,>(text: string, replace: (number: number) => T | undefined): (T | string)[] =>
  text
    .split(MARKER)
    .map((part, index) => (index % 2 === 0 ? part : (replace(Number(part)) ?? formatCitationMarker(Number(part)))));

/** The passage on one line, without its formatting. */
export const passageToPlainText = ({ tokens }: Passage, replace: (number: number) => string | undefined): string =>
  tokens
    .map(({ type, content, block }) => {
      if (type === 'text') return replaceMarkers(content, replace).join('');
      return block || type.endsWith('break') ? ` ${content} ` : content;
    })
    .join('')
    .replaceAll(/\s+/g, ' ')
    .trim();

export const isParagraph = ({ tokens }: Passage): boolean => tokens[0]?.type === 'paragraph_open';

interface Rendering {
  readonly marker: (number: number) => ComponentChildren | undefined;
  /** Turns a path on the service into the URL to link to. */
  readonly link: (path: string) => string;
}

/** Shows every item under the number that was typed. Markdown would count on, and turn `17. März` into `4. März`. */
function keepTypedNumbers(tokens: readonly Token[]): void {
  const expected: number[] = [];
  for (const token of tokens) {
    if (token.type === 'ordered_list_open') expected[token.level + 1] = Number(token.attrGet('start') ?? 1);
    if (token.type !== 'list_item_open' || token.info === '') continue;
    if (Number(token.info) !== expected[token.level]) token.attrSet('value', Number(token.info));
    expected[token.level] = Number(token.info) + 1;
  }
}

parser.core.ruler.push('typed_numbers', ({ tokens }) => keepTypedNumbers(tokens));

function renderElement(
  token: Token,
  children: ComponentChildren[],
  { link }: Rendering,
  direction: string | undefined,
): ComponentChildren {
  const dir = token.block ? direction : undefined;
  if (token.hidden) return children;
  if (token.type === 'link_open') {
    const href = String(token.attrGet('href'));
    if (href === '') return children;
    return h('a', href.startsWith('/') ? { href: link(href) } : { href, rel: 'nofollow noreferrer ugc' }, children);
  }
  // Render the author's headings as h2 or h3, because the story's title must be the page's only h1.
  if (token.type === 'heading_open') return h(token.tag <= 'h2' ? 'h2' : 'h3', { dir }, children);
  return h(token.tag, { ...Object.fromEntries(token.attrs ?? []), dir }, children);
}

function renderLeaf({ type, content }: Token, { marker }: Rendering): ComponentChildren {
  if (type === 'text') return replaceMarkers(dropUnpairedMarks(content), marker);
  if (type === 'hr') return <hr />;
  if (type === 'fence') return <pre>{content}</pre>;
  return type.endsWith('break') ? <br /> : <code>{content}</code>;
}

export function renderPassage({ tokens }: Passage, rendering: Rendering): ComponentChildren {
  const direction = directionOf(tokens.map(({ content }) => content).join(''));
  const root: ComponentChildren[] = [];
  const open: { readonly token: Token; readonly children: ComponentChildren[] }[] = [];
  const appendChild = (child: ComponentChildren) => (open.at(-1)?.children ?? root).push(child);
  for (const token of tokens) {
    const closed = token.nesting < 0 ? open.pop() : undefined;
    if (closed) appendChild(renderElement(closed.token, closed.children, rendering, direction));
    else if (token.nesting > 0) open.push({ token, children: [] });
    else appendChild(renderLeaf(token, rendering));
  }
  return root;
}

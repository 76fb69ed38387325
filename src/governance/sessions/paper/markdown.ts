// Builds Markdown (CommonMark) for agendas and minutes, escaping text that people wrote.
import { isolate } from '#messages';

/** Characters that could begin markup or HTML inside a line. */
const MARKUP = /[\\`*_~[\]<>&|]/g;
/** Text that would become a heading, list or rule at the start of a line, such as `- 5 %`, `# 12` or `3. reading`. */
const OPENING = /^(\d{0,9})([-+#=.)])/;
/** Trailing hash signs, which Markdown would read as the end of a heading. */
const CLOSING = /(?<=\s)#(?=#*$)/;

/** Escapes and isolates a person's text, so that it is safe anywhere in a line. */
export const escapeMarkdown = (text: string): string =>
  isolate(text.replaceAll(/\s+/g, ' ').trim())
    .replaceAll(MARKUP, String.raw`\$&`)
    .replace(OPENING, String.raw`$1\$2`)
    .replace(CLOSING, String.raw`\$&`);

/** Joins a heading and blocks of lines into a document. */
export const markdownDocument = (heading: string, blocks: readonly (readonly string[])[]): string =>
  `${[`# ${heading}`, ...blocks.filter((lines) => lines.length > 0).map((lines) => lines.join('\n'))].join('\n\n')}\n`;

export const MARKDOWN = 'text/markdown; charset=utf-8';

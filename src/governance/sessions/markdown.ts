// Agenda and minutes as Markdown (CommonMark): what people have written stays text in it.

/** Characters that could begin markup or HTML inside a line. */
const MARKUP = /[\\`*_~[\]<>&|]/g;
/** What would make a heading, a list or a line of a text that stands at the beginning: `- 5 %`, `# 12`, `3. reading`. */
const OPENING = /^(\d{0,9})([-+#=.)])/;
/** Signs at the end of a heading would be taken for its other half. */
const CLOSING = /(?<=\s)#(?=#*$)/;

/** A text of somebody's as part of a line, wherever it stands there. */
export const inLine = (text: string): string =>
  text
    .replaceAll(/\s+/g, ' ')
    .trim()
    .replaceAll(MARKUP, String.raw`\$&`)
    .replace(OPENING, String.raw`$1\$2`)
    .replace(CLOSING, String.raw`\$&`);

/** A document: its heading, and blocks of lines. */
export const documentOf = (heading: string, blocks: readonly (readonly string[])[]): string =>
  `${[`# ${heading}`, ...blocks.filter((lines) => lines.length > 0).map((lines) => lines.join('\n'))].join('\n\n')}\n`;

export const MARKDOWN = 'text/markdown; charset=utf-8';

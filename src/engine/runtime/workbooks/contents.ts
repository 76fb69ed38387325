// What the sheets of a workbook share: their list, the calendar, the texts and the date formats.
import { isDateFormat, tidyText, type CellContext } from './cell-text.ts';
import { isTrue, parsePart, resolvePath, unescapeText, WorkbookRefused, type Part, type XmlListener } from './parts.ts';

/** The most texts in a workbook, and the most of anything else that it lists. Both are far above what programs write. */
const MAX_TEXTS = 3_000_000;
const MAX_LISTED = 200_000;
/** Excel's own limit. */
const MAX_TEXT_LENGTH = 32_767;

export interface Sheet {
  readonly name: string;
  readonly isHidden: boolean;
  readonly part: Part;
}

interface Contents extends CellContext {
  readonly sheets: readonly Sheet[];
}

/** Calls `take` for each element with one of these names. */
function forEachElement(part: Part | undefined, names: readonly string[], take: XmlListener['open']): void {
  let count = 0;
  if (!part) return;
  parsePart(part, {
    open(name, attribute, parent) {
      if (!names.includes(name)) return;
      if ((count += 1) > MAX_LISTED) throw new WorkbookRefused('too-large');
      take(name, attribute, parent);
    },
  });
}

/** Adds a closing element to a cell's text. A text may consist of runs, and its phonetic guide is no part of it. */
export function appendText(before: string, name: string, text: string, parent: string | undefined): string {
  if (name !== 't' || parent === 'rPh') return before;
  if (before.length + text.length > MAX_TEXT_LENGTH) throw new WorkbookRefused('too-large');
  return before + text;
}

function readSharedTexts(part: Part | undefined): string[] {
  const texts: string[] = [];
  let current = '';
  if (!part) return texts;
  parsePart(part, {
    open() {},
    close(name, text, parent) {
      current = appendText(current, name, text, parent);
      if (name !== 'si') return;
      if (texts.push(tidyText(current)) > MAX_TEXTS) throw new WorkbookRefused('too-large');
      current = '';
    },
  });
  return texts;
}

/** For each style, whether it shows a number as a date or time. */
function readDateStyles(part: Part | undefined): boolean[] {
  const custom = new Map<number, boolean>();
  const styles: boolean[] = [];
  const inherited: (string | undefined)[] = [];
  forEachElement(part, ['numFmt', 'xf'], (_, attribute, parent) => {
    const own = attribute('numFmtId');
    const id = Number(own ?? inherited[Number(attribute('xfId'))]);
    if (parent === 'numFmts') custom.set(id, isDateFormat(id, unescapeText(attribute('formatCode') ?? '')));
    if (parent === 'cellStyleXfs') inherited.push(own);
    if (parent === 'cellXfs') styles.push(custom.get(id) ?? isDateFormat(id));
  });
  return styles;
}

interface Relation {
  readonly id: string | undefined;
  /** The last word of the relationship's type, such as `worksheet`. */
  readonly type: string | undefined;
  readonly path: string;
}

/** The parts that a part refers to. The package itself is `/`. */
function readRelations(parts: ReadonlyMap<string, Part>, source: string): Relation[] {
  const relations: Relation[] = [];
  forEachElement(parts.get(source.replace(/[^/]*$/, '_rels/$&.rels')), ['Relationship'], (_, attribute) => {
    if (attribute('TargetMode') === 'External') return;
    const path = resolvePath(attribute('Target') ?? '', source);
    relations.push({ id: attribute('Id'), type: attribute('Type')?.split('/').at(-1), path });
  });
  return relations;
}

const pathOf = (relations: readonly Relation[], wanted: string): string | undefined =>
  relations.find(({ type }) => type === wanted)?.path;

export function readContents(parts: ReadonlyMap<string, Part>): Contents {
  const main = pathOf(readRelations(parts, '/'), 'officeDocument') ?? '/xl/workbook.xml';
  const relations = readRelations(parts, main);
  const partOf = (type: string) => parts.get(pathOf(relations, type) ?? resolvePath(`${type}.xml`, main));
  const sheetPaths = new Map(relations.filter(({ type }) => type === 'worksheet').map(({ id, path }) => [id, path]));
  const workbook = parts.get(main);
  // A text document or a presentation has a main part too, but no sheets.
  if (!workbook || sheetPaths.size === 0) throw new WorkbookRefused('unreadable');
  const sheets = new Map<string, Sheet>();
  let countsFrom1904 = false;
  forEachElement(workbook, ['workbookPr', 'sheet'], (name, attribute) => {
    if (name === 'workbookPr') countsFrom1904 ||= isTrue(attribute('date1904'));
    // A sheet that holds only a chart has no path here.
    const path = name === 'sheet' ? sheetPaths.get(attribute('id')) : undefined;
    if (path === undefined) return;
    const part = parts.get(path);
    if (!part || sheets.has(path)) throw new WorkbookRefused('unreadable');
    const isHidden = (attribute('state') ?? 'visible') !== 'visible';
    sheets.set(path, { name: unescapeText(attribute('name') ?? ''), isHidden, part });
  });
  return {
    sheets: [...sheets.values()],
    countsFrom1904,
    sharedTexts: readSharedTexts(partOf('sharedStrings')),
    dateStyles: readDateStyles(partOf('styles')),
  };
}

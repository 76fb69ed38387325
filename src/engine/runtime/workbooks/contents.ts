// What the sheets of a workbook share: their list, the calendar, the texts and the date formats.
import { isDateFormat, tidyText, type CellContext } from './cell-text.ts';
import { isTrue, parsePart, unescapeText, WorkbookRefused, type Part, type XmlListener } from './parts.ts';

/** The most texts in a workbook, and the most of anything else that it lists. Both are far above what programs write. */
const MOST_TEXTS = 3_000_000;
const MOST_LISTED = 200_000;
/** Excel's own limit. */
const LONGEST_TEXT = 32_767;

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
      if ((count += 1) > MOST_LISTED) throw new WorkbookRefused('too-large');
      take(name, attribute, parent);
    },
  });
}

/** Adds a closing element to a cell's text. A text may consist of runs, and its phonetic guide is no part of it. */
export function appendText(before: string, name: string, text: string, parent: string | undefined): string {
  if (name !== 't' || parent === 'rPh') return before;
  if (before.length + text.length > LONGEST_TEXT) throw new WorkbookRefused('too-large');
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
      if (texts.push(tidyText(current)) > MOST_TEXTS) throw new WorkbookRefused('too-large');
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

export function readContents(parts: ReadonlyMap<string, Part>): Contents {
  const [workbook, relations] = [parts.get('xl/workbook.xml'), parts.get('xl/_rels/workbook.xml.rels')];
  if (!workbook || !relations) throw new WorkbookRefused('unreadable');
  const paths = new Map([
    ['sharedStrings', 'xl/sharedStrings.xml'],
    ['styles', 'xl/styles.xml'],
  ]);
  const sheetPaths = new Map<string | undefined, string>();
  forEachElement(relations, ['Relationship'], (_, attribute) => {
    const [type = '', target = ''] = [attribute('Type')?.split('/').at(-1), attribute('Target')];
    const path = target.startsWith('/') ? target.slice(1) : `xl/${target}`;
    if (type === 'worksheet') sheetPaths.set(attribute('Id'), path);
    else paths.set(type, path);
  });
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
    sharedTexts: readSharedTexts(parts.get(paths.get('sharedStrings') ?? '')),
    dateStyles: readDateStyles(parts.get(paths.get('styles') ?? '')),
  };
}

// How a sheet is printed: on A4, one page wide, with its headings and its caption on every page.
import { toXmlText } from './shared-parts.ts';

export const FIT_TO_PAGE = '<sheetPr><pageSetUpPr fitToPage="1"/></sheetPr>';

/** The characters that fit across an upright page. */
const PORTRAIT_WIDTH = 95;
/** Excel calls a file damaged if a page's header has over 255 characters, and escaping can double them. */
const MAX_CAPTION = 125;

/** @param width Of all columns, in characters. */
export function writePrintSetup(caption: string, width: number): string {
  // In a header, an ampersand starts a code, such as that of the page number.
  const header = toXmlText(caption.slice(0, MAX_CAPTION).replaceAll('&', '&&'));
  const orientation = width > PORTRAIT_WIDTH ? 'landscape' : 'portrait';
  return (
    '<printOptions gridLines="1"/>' +
    '<pageMargins left="0.4" right="0.4" top="0.75" bottom="0.75" header="0.4" footer="0.4"/>' +
    `<pageSetup paperSize="9" orientation="${orientation}" fitToWidth="1" fitToHeight="0"/>` +
    `<headerFooter><oddHeader>&amp;L${header}</oddHeader><oddFooter>&amp;L&amp;A&amp;R&amp;P / &amp;N</oddFooter></headerFooter>`
  );
}

export function writeRepeatedHeadings(titles: readonly string[]): string {
  const names = titles.map((title, index) => {
    const firstRow = toXmlText(`'${title.replaceAll("'", "''")}'!$1:$1`);
    return `<definedName name="_xlnm.Print_Titles" localSheetId="${index}">${firstRow}</definedName>`;
  });
  return `<definedNames>${names.join('')}</definedNames>`;
}

// Amounts as people type them, with a decimal point or comma, and with or without thousands marked.

/**
 * The amount as plain decimal text; undefined for what is none. `1,250` and `1.250` can be read in two ways: the reader's language
 * decides, since that is how the same page writes numbers.
 */
export function plainAmount(typed: string, language: string): string | undefined {
  const text = typed.trim().replace(/(?<=\d)[\s'’](?=\d{3}(?!\d))/g, '');
  const readings = [
    /^([1-9]\d{0,2}(?:,\d{3})+|\d*)(?:\.(\d{1,9}))?$/,
    /^([1-9]\d{0,2}(?:\.\d{3})+|\d*)(?:,(\d{1,9}))?$/,
  ];
  if ((0.5).toLocaleString(language).includes(',')) readings.reverse();
  const [found, grouped = '', fraction] = readings.map((reading) => reading.exec(text)).find(Boolean) ?? [];
  const whole = grouped.replace(/\D/g, '').replace(/^0+/, '') || '0';
  if (!found || whole.length > 15) return undefined;
  return fraction === undefined ? whole : `${whole}.${fraction}`;
}

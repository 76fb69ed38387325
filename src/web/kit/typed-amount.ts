// Parses amounts as people type them: with a decimal point or comma, and with or without thousands separators.

/**
 * Returns the amount as a plain decimal string, or undefined if the text is not a number. `1,250` and `1.250` are
 * ambiguous, so they are read in the way that the reader's language formats numbers.
 */
export function parseAmount(typed: string, language: string): string | undefined {
  const text = typed.trim().replace(/(\d)[\s'’](?=\d{3}(?!\d))/g, '$1');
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

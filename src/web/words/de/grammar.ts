// Singular and plural, numbers in words, capitals.
export const count = (n: number, one: string, many: string): string => (n === 1 ? one : many);

const NUMBERS = [
  'kein',
  'ein',
  'zwei',
  'drei',
  'vier',
  'fünf',
  'sechs',
  'sieben',
  'acht',
  'neun',
  'zehn',
  'elf',
  'zwölf',
];

/** Kleine Zahlen in Worten; eins richtet sich nach dem, was gezählt wird. */
export const spelled = (n: number, one = 'eine'): string => (n === 1 ? one : (NUMBERS[n] ?? String(n)));

export const first = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}`;

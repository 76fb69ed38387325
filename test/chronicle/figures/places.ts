// Reads figures from every place that shows them, by the names that stand beside them there.
import { unzipSync } from 'fflate';
import readWorkbook from 'read-excel-file/node';
import type { Dashboard } from '#chronicle/dashboards';
import type { SeriesRow } from '#chronicle/dashboards/series.queries.ts';
import type { ResolvedQuote } from '#chronicle/stories/story-resolver.service.ts';
import type { Period } from '#kernel';

export interface Sighting {
  readonly measure: string;
  readonly value: number;
  /** How far rounding may have moved it. */
  readonly slack: number;
  /** Undefined for a count. */
  readonly unit?: string;
  /** The material's name. Undefined for a sum of all. */
  readonly material?: string | undefined;
  /** Set if the place shows another period than it was asked for. */
  readonly period?: Period;
}

const NAMES = {
  'Stock at the start': 'stockAtStart',
  'Taken in': 'takenIn',
  'Came from outsiders': 'received',
  Made: 'made',
  Found: 'found',
  'Passed on to outsiders': 'passedOn',
  Used: 'used',
  'Used here': 'usedHere',
  'Disposed of': 'disposed',
  'Recycled or composted': 'recovered',
  'Burnt or landfilled': 'destroyed',
  Lost: 'lost',
  Stolen: 'stolen',
  'Lost or stolen': 'lostOrStolen',
  'Came back after a theft': 'cameBack',
  'In stock': 'inStock',
  'Stock at the end': 'inStock',
  'Added to the stock': 'stocked',
  'Other changes': 'others',
  'Weight diverted from disposal': 'divertedAmount',
};
const MEASURES: readonly string[] = Object.values(NAMES);

/** Fails on a name that no figure has, such as a second name for one of them. */
function measureNamed(label: string): string {
  const name = label
    .replace(/^[+−=] |, with .* buyer’s scale$| \(by weight\)$/g, '')
    .replace(/^Difference at .*/, 'Lost');
  if (!Object.hasOwn(NAMES, name)) throw new Error(`no figure is called "${label}"`);
  return NAMES[name as keyof typeof NAMES];
}

const UNITS: Record<string, [string, number]> = {
  kg: ['KGM', 1],
  t: ['KGM', 1000],
  tonne: ['KGM', 1000],
  piece: ['H87', 1],
};
const AMOUNT = /([−-]?[\d,]*\d(?:\.(\d+))?)(?: (kg|t|tonne|piece)s?\b)?/g;

const plain = (html = ''): string =>
  html
    .replace(/<small>.*?<\/small>/gs, '')
    .replace(/<[^>]*>/g, ' ')
    .replace(/\s+/g, ' ')
    .trim();
const all = (html: string | undefined, pattern: RegExp): string[][] =>
  [...(html ?? '').matchAll(pattern)].map((match) => match.slice(1));
const between = (html: string, start: string, end: string): string | undefined => html.split(start)[1]?.split(end)[0];
const rowsOf = (table: string | undefined): string[][] =>
  all(table, /<tr\b.*?>(.*?)<\/tr>/gs).map(([row]) =>
    all(row, /<t[hd]\b.*?>(.*?)<\/t[hd]>/gs).map(([cell]) => plain(cell)),
  );

/** An amount without a unit has that of its row, and is exact. */
const amountsIn = (text: string, measure: string, unitOfRow = 'kg'): Sighting[] =>
  all(text, AMOUNT).map(([number = '', decimals = '', shown]) => {
    const [unit, scale] = UNITS[shown ?? unitOfRow.replace(/s$/, '')]!;
    const value = Number(number.replace('−', '-').replaceAll(',', '')) * scale;
    return { measure, unit, value, slack: shown ? (scale / 2) * 10 ** -decimals.length : 0 };
  });

const count = (measure: string, text: string | number): Sighting => ({ measure, value: Number(text), slack: 0 });
const exact = (measure: string, amount: unknown, of: object): Sighting => ({
  ...count(measure, Number(amount)),
  ...of,
});

export function inHeadline(html: string): Sighting[] {
  const text = plain(between(html, '<h1>', '</h1>')) + plain(between(html, '</div><p>', '</p>'));
  const told = {
    takenIn: /reclaimed (.*?)(?: so far| in a year| ?, | and kept| and got| ?\.(?!\d))/,
    received: /got (.*?) from outsiders/,
    passedOn: /, and passed on ([^a-z].*?) to outsiders/,
  };
  return Object.entries(told).flatMap(([measure, pattern]) => amountsIn(pattern.exec(text)?.[1] ?? '', measure));
}

function inTiles(html: string): Sighting[] {
  const tiles = between(html, '<dl class="tiles">', '</dl>')?.split('<dt>').slice(1) ?? [];
  return tiles.flatMap((tile) => {
    const [title = '', figure = ''] = [tile.split('</dt>')[0], plain(between(tile, '<b>', '</b>'))];
    const notes = all(tile, /<dd>([\w ]+ outsiders): (.*?)<\/dd>/g).flatMap(([name = '', amounts]) =>
      amountsIn(plain(amounts), measureNamed(name)),
    );
    if (title === 'Turnout') return [];
    if (title === 'Refused') return count('keptFromOutsiders', figure);
    if (title !== 'Kept here') return [...amountsIn(figure, measureNamed(title)), ...notes];
    return [{ measure: 'keptHere', value: Number.parseInt(figure) / 100, slack: 0.01 }, ...notes];
  });
}

function inOutflows(html: string): Sighting[] {
  const lines = all(between(html, '<ul class="outflows">', '</ul>'), /<li><span[^>]*>(.*?)<\/span>(.*?)<\/li>/g);
  const diverted = all(html, /Diverted from disposal<\/dt><dd class="figure">(\d+)%/g);
  return [
    ...lines.flatMap(([name = '', amounts]) =>
      name.startsWith('Made here') ? [] : amountsIn(plain(amounts), measureNamed(name)),
    ),
    ...diverted.map(([percent]) => ({ measure: 'diverted', value: Number(percent) / 100, slack: 0.01 })),
  ];
}

/** The chart's table has a row for each of these steps. */
export function inChart(html: string, steps: readonly Period[]): Sighting[] {
  const [[, ...names] = [], ...rows] = rowsOf(between(html, 'id="custody-table"', '</table>'));
  return rows.flatMap(([, ...cells], row) =>
    cells.flatMap((cell, n) =>
      amountsIn(cell, measureNamed(names[n]!)).map((one) => ({ ...one, period: steps[row]! })),
    ),
  );
}

function inEquation(html: string): Sighting[] {
  const [[, ...names] = [], ...rows] = rowsOf(between(html, 'id="equation"', '</table>'));
  return rows.flatMap(([heading = '', ...cells]) => {
    const [, name, unit] = /^(.*) \((\w+)\)$/.exec(heading)!;
    const material = name === 'All, by weight' ? undefined : name;
    return cells.flatMap((cell, n) =>
      amountsIn(cell, measureNamed(names[n]!), unit).map((one) => ({ ...one, material })),
    );
  });
}

function inMaterialTable(html: string): Sighting[] {
  const [names = [], ...rows] = rowsOf(between(html, 'class="chart material-table"', '</table>'));
  return rows.flatMap(([material, ...cells]) =>
    cells
      .slice(0, names.indexOf('In stock'))
      .flatMap((cell, n) => (cell === '0' ? [] : amountsIn(cell, measureNamed(names[n + 1]!))))
      .map((one) => ({ ...one, material })),
  );
}

/** Each test history has one protocol, so its row has all refusals. */
export const inProtocolRow = (html: string): Sighting[] =>
  all(html, /class="of-what">Refused: <\/span>(?:<[^>]*>)*(\d+)/g).map(([times = '']) =>
    count('keptFromOutsiders', times),
  );

/** The dashboard, or a report. */
export const onPage = (html: string, steps: readonly Period[]): Sighting[] => [
  ...[inHeadline, inTiles, inOutflows, inEquation, inMaterialTable, inProtocolRow].flatMap((read) => read(html)),
  ...inChart(html, steps),
];

export const inWallStocks = (html: string): Sighting[] =>
  all(between(html, 'class="wall-stocks"', '</ul>'), /<bdi>(.*?)<\/bdi>.*?<b>(.*?)<\/b>/g).flatMap(
    ([material, stock]) => amountsIn(plain(stock), 'inStock').map((one) => ({ ...one, material })),
  );

export const inLast30Days = (html: string, period: Period): Sighting[] =>
  all(html, /Refused in 30 days.*?<b>(\d+)/g).map(([times = '']) => ({ ...count('keptFromOutsiders', times), period }));

/** Defence's tiles: the siphon attempts, and the blocked offers that were to outsiders. */
export function inDefenceTiles(html: string, period: Period): Sighting[] {
  const lastNumberIn = (label: string, end: string): number =>
    Number(/(\d+)\D*$/.exec(plain(between(html, `<dt>${label}</dt>`, end)))?.[1] ?? 0);
  const refused = lastNumberIn('Siphon attempts', '</dd>') + lastNumberIn('Blocked offers', '</div>');
  return [{ ...count('keptFromOutsiders', String(refused)), period }];
}

export const inBooks = (html: string): Sighting[] =>
  all(html, /<details class="account"><summary>(.*?) <span>(.*?)<\/details>/gs).flatMap(([material, sides]) =>
    all(sides, /<dt>(.*?)<\/dt><dd class="n">(.*?)<\/dd>/g)
      .filter(([name]) => name !== 'Came in' && name !== 'Accounted for')
      .flatMap(([name = '', amount]) => amountsIn(plain(amount), measureNamed(name)))
      .map((one) => ({ ...one, material, slack: 0 })),
  );

export function inJson({ custody, keptFromOutsiders }: Dashboard): Sighting[] {
  const rows = [{ ...custody, name: undefined }, ...custody!.materials];
  return [
    count('keptFromOutsiders', keptFromOutsiders!.count),
    ...rows.flatMap(({ name: material, unit, ...amounts }) =>
      Object.entries(amounts)
        .filter(([measure, amount]) => MEASURES.includes(measure) && amount !== null)
        .map(([measure, amount]) =>
          exact(measure === 'stolen' ? 'stolenLessBack' : measure, amount, { material, unit }),
        ),
    ),
  ];
}

export const inSeries = (rows: readonly SeriesRow[], measure: string): Sighting[] =>
  rows.map(({ name: material, amount, unit }) => exact(measure, amount!, { material, unit }));

export const inQuotes = (quotes: readonly ResolvedQuote[]): Sighting[] =>
  quotes.flatMap(({ original }) => {
    if (original?.kind !== 'total') return [];
    const { total, figure, materialName } = original;
    if (typeof figure === 'number') return count(total, figure);
    return exact(total, figure.amount, { unit: figure.unit, material: materialName ?? undefined });
  });

export const inQuoteCards = (html: string): Sighting[] =>
  all(html, /<figure class="quoted".*?<b>(?:(\w+): )?(.*?)<\/b>.*?<p class="figure">(.*?)<\/p>/gs).flatMap(
    ([material, name = '', figure = '']) =>
      name === 'Refused'
        ? count('keptFromOutsiders', figure)
        : amountsIn(plain(figure), measureNamed(name)).map((one) => ({ ...one, material, slack: 0 })),
  );

export function inSignedReport(zip: Uint8Array): Sighting[] {
  const { figures } = JSON.parse(Buffer.from(unzipSync(zip)['proof/record.json']!).toString());
  return (figures as { text: string }[]).flatMap(({ text }) => {
    const [, name = '', figure = ''] = /\d{4}\. (.*?): (.*)/.exec(text)!;
    if (name === 'Refusals of outsiders') return count('keptFromOutsiders', figure);
    if (figure.includes('%')) return [];
    return amountsIn(plain(figure), measureNamed(name)).map((one) => ({ ...one, slack: 0 }));
  });
}

export async function inWorkbook(file: Buffer): Promise<Sighting[]> {
  const [[, , ...names] = [], ...rows] = (await readWorkbook(file))[0]!.data;
  return rows.flatMap(([name, shown, ...cells]) => {
    const [unit, scale] = UNITS[String(shown).replace(/s$/, '')] ?? [];
    if (!scale) return [];
    const material = name === 'Total by weight' ? undefined : name;
    return cells.map((cell, n) => {
      return exact(measureNamed(String(names[n])), Number(cell) * scale, { material, unit });
    });
  });
}

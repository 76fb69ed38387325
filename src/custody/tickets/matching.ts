// Matches the material and source names in a file. Tries the keeper's answer, then a remembered match, then the
// catalogue. An unknown source keeps its name.
import { communityRejections } from '#community';
import type { Entry } from './reading/entries.ts';
import { normaliseName } from './reading/vocabulary.ts';
import type { TicketFileOptions } from './ticket-file.commands.ts';
import type { NameMatch } from './ticket-file.events.ts';
import { matchKey, type TicketTables } from './ticket-files.view.ts';

/** Given instead of a material code, to leave that material's lines out. */
export const LEFT_OUT = '-';

interface Catalogued {
  readonly key: string;
  readonly name: string;
  readonly formerNames?: readonly string[];
  readonly wasteCode: string | null;
}

/** `Altglas=glass` → `['Altglas', 'glass']`. */
export function splitAnswer(answer: string): readonly [written: string, means: string] {
  const at = answer.lastIndexOf('=');
  return [
    answer.slice(0, at),
    answer
      .slice(at + 1)
      .replace(/\p{Cc}/gu, ' ')
      .trim(),
  ];
}

export const materialAndCodeText = ({ material, wasteCode }: Pick<Entry, 'material' | 'wasteCode'>): string =>
  `${material} ${wasteCode}`.trim();

/** Normalises a waste code to six digits. Spreadsheets drop the leading zero, and files often omit the asterisk. */
const normaliseWasteCode = (code: string): string => code.replace(/[ .*-]/g, '').padStart(6, '0');

function findInCatalogue(
  catalogue: readonly Catalogued[],
  { material, wasteCode }: Pick<Entry, 'material' | 'wasteCode'>,
): string | undefined {
  const code = wasteCode || /\b\d\d ?\d\d ?\d\d\b/.exec(material)?.[0];
  const hasCode = (one: Catalogued): boolean =>
    code !== undefined && normaliseWasteCode(one.wasteCode ?? '?') === normaliseWasteCode(code);
  const named = catalogue.filter(
    ({ key, name, formerNames = [] }) =>
      material !== '' && [key, name, ...formerNames].map(normaliseName).includes(normaliseName(material)),
  );
  const found =
    named.length === 0 ? catalogue.filter(hasCode) : named.filter((one) => code === undefined || hasCode(one));
  return found.length === 1 ? found[0]?.key : undefined;
}

export class Matching {
  /** Every name that was matched. */
  readonly matches: NameMatch[] = [];
  /** The keeper's answers that should be remembered for later files. */
  readonly learned: NameMatch[] = [];
  private readonly settled = new Map<string, string | undefined>();
  private readonly answers = new Map<string, string>();
  private readonly catalogue: readonly Catalogued[];
  private readonly remembered: TicketTables['match'];

  /** @throws Rejection NotInTheCatalogue */
  constructor(options: TicketFileOptions, catalogue: readonly Catalogued[], remembered: TicketTables['match']) {
    this.catalogue = catalogue;
    this.remembered = remembered;
    for (const kind of ['material', 'source'] as const) {
      for (const [written, means] of (options[kind] ?? []).map(splitAnswer)) {
        const isUnknown = kind === 'material' && means !== LEFT_OUT && !catalogue.some(({ key }) => key === means);
        if (isUnknown) throw communityRejections.NotInTheCatalogue({ materials: [means] });
        this.answers.set(matchKey(kind, written), means);
      }
    }
  }

  matchMaterial(entry: Entry): string | undefined {
    return this.matchName('material', materialAndCodeText(entry), () => findInCatalogue(this.catalogue, entry));
  }

  /** Like `matchMaterial`, for a line that is not recorded. It neither lists nor learns the name. */
  findMaterial(entry: Pick<Entry, 'material' | 'wasteCode'>): string | undefined {
    const key = matchKey('material', materialAndCodeText(entry));
    const told = [this.answers.get(key), this.remembered.get(key)?.means];
    return told.find((one) => one && one !== LEFT_OUT) ?? findInCatalogue(this.catalogue, entry);
  }

  /** Whether a name is in the catalogue, or was matched before. */
  isKnownMaterial(name: string): boolean {
    const isCatalogued = findInCatalogue(this.catalogue, { material: name, wasteCode: '' }) !== undefined;
    return isCatalogued || this.remembered.get(matchKey('material', name)) !== undefined;
  }

  /** Whether the keeper has given a default material or source for lines that have none. */
  hasDefault(kind: NameMatch['kind']): boolean {
    return this.answers.has(matchKey(kind, ''));
  }

  matchSource({ source }: Entry): string | undefined {
    return this.matchName('source', source, () => source);
  }

  private matchName(kind: NameMatch['kind'], written: string, find: () => string | undefined): string | undefined {
    const key = matchKey(kind, written);
    if (this.settled.has(key)) return this.settled.get(key);
    // Never remember a match for an empty cell, because it means something different in every file.
    const isNamed = normaliseName(written) !== '';
    const usual = isNamed ? (this.remembered.get(key)?.means ?? find()) : undefined;
    const means = this.answers.get(key) || usual;
    this.settled.set(key, means);
    if (means === undefined) return undefined;
    this.matches.push({ kind, written, means });
    if (isNamed && means !== usual && means !== LEFT_OUT) this.learned.push({ kind, written, means });
    return means;
  }
}

// Names and links for the materials, rules and entries in an outside party's summary.
import type { CustodyTables } from '#custody';
import type { GovernanceTables } from '#governance';
import type { Quantity } from '#kernel';
import { FOLLOW_UP_DAYS, type Entry, type Pattern } from '../index.ts';
import { findRuleLink } from '#web/kit/rules.ts';
import { materialInSentence } from '#custody/lots/pages/naming.ts';
import { Remembered } from '#web/today/remembered.ts';
import type { Visit } from '#web/visit.ts';

export const partySummaryPath = (party: string): string => `/defence/parties/${party}`;

const PATHS = { request: '/requests', refusal: '/refused-requests', handover: '/transfers' } as const;

export const entryPath = ({ kind, id }: Entry): string => `${PATHS[kind]}/${id}`;

const CACHE_SIZE = 200;

export type SummaryNames = ReturnType<typeof createSummaryNames>;

/** Caches the names of materials and rules, because a page repeats the same few many times. */
export function createSummaryNames(visit: Visit, custody: CustodyTables, governance: GovernanceTables) {
  const materials = new Remembered<string>(CACHE_SIZE);
  const rules = new Remembered<{ readonly text: string; readonly to?: string }>(CACHE_SIZE);
  const materialNameInSentence = (code: string): string =>
    materials.get(code, () => materialInSentence(visit, custody, code));
  return {
    stuff: materialNameInSentence,
    what: (quantity: Quantity, code: string): string =>
      visit.words.materials.of({ amount: visit.formatQuantity(quantity), material: materialNameInSentence(code) }),
    rule: (by: string) =>
      rules.get(by, () => {
        const rule = findRuleLink(governance, by);
        return rule ? { text: rule.title, to: visit.to(rule.to) } : { text: by };
      }),
    pattern: ({ kind, material, party, later }: Pattern): string =>
      visit.words.siphoning.patterns.told[kind]({
        party: visit.name(party),
        later: later === party ? undefined : visit.name(later),
        material: materialNameInSentence(material),
        days: FOLLOW_UP_DAYS,
      }),
  };
}

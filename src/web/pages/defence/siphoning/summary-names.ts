// Names and links for the materials, rules and entries in an outside party's summary.
import { materialCustodyView } from '#custody';
import { protocolStatusView } from '#governance';
import type { Quantity } from '#kernel';
import { FOLLOW_UP_DAYS, type Entry, type Pattern } from '#defence/siphoning';
import { describeGoods } from '#web/kit/amount.tsx';
import { findRuleLink, markIfAnnulled } from '#web/kit/rules.ts';
import { materialInSentence } from '#web/pages/custody/lots/naming.ts';
import type { Visit } from '#web/visit.ts';

export const partySummaryPath = (party: string): string => `/defence/parties/${party}`;

const PATHS = { request: '/requests', refusal: '/refused-requests', handover: '/transfers' } as const;

export const entryPath = ({ kind, id }: Entry): string => `${PATHS[kind]}/${id}`;

export type SummaryNames = Awaited<ReturnType<typeof loadSummaryNames>>;

export async function loadSummaryNames(visit: Visit) {
  const custody = await visit.read(materialCustodyView);
  const governance = await visit.read(protocolStatusView);
  const materialNameInSentence = (code: string): string => materialInSentence(visit, custody, code);
  return {
    stuff: materialNameInSentence,
    what: (quantity: Quantity, code: string): string =>
      describeGoods(visit, quantity, materialNameInSentence(code), visit.formatQuantity(quantity)),
    rule: (by: string, position?: number) => findRuleLink(governance, by, position),
    quotedRule(by: string, position?: number): string {
      const rule = findRuleLink(governance, by, position);
      return markIfAnnulled(visit.words, rule, visit.words.people.said({ text: rule?.title ?? by }));
    },
    pattern: ({ kind, material, party, later }: Pattern): string =>
      visit.words.siphoning.patterns.told[kind]({
        party: visit.name(party),
        later: later === party ? undefined : visit.name(later),
        material: materialNameInSentence(material),
        days: FOLLOW_UP_DAYS,
      }),
  };
}

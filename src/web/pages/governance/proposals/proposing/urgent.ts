// The short form of a proposal for an emergency meeting. It asks only what the meeting needs to know.
import { after, dayOf, msOf } from '#kernel';
import { materialInWords } from '#web/kit/clause.ts';
import type { Visit } from '#web/visit.ts';
import type { Measure } from '#governance/proposal-state/measure.ts';
import { emergencyRuleOf } from '#governance/sessions/session.ts';
import type { Entry, Sheet } from './fields/sheet.ts';

/** The query parameter and hidden field that ask for the short form. */
export const URGENT = 'urgent';

/** What an emergency meeting can decide, the most common first. */
export const URGENT_KINDS = [
  'raise-barrier',
  'lift-barrier',
  'mandate-rally',
  'ratify-suspension',
  'adopt-protocol',
] as const;

export const isUrgentSheet = (sheet: Sheet): boolean =>
  !sheet.isBlank(URGENT) && URGENT_KINDS.some((kind) => kind === sheet.get('kind'));

/** A protocol is still previewed, because only the preview shows whom it would have stopped. */
export const skipsPreview = (sheet: Sheet): boolean => isUrgentSheet(sheet) && sheet.get('kind') !== 'adopt-protocol';

/** A barrier and a call for help say why in a field of their own. In a hurry, that serves as the proposal's text. */
export const statesItsReasons = (sheet: Sheet): boolean =>
  isUrgentSheet(sheet) && ['raise-barrier', 'mandate-rally'].includes(sheet.get('kind'));

export const reasonsOf = (measure: Measure): string =>
  measure.kind === 'raise-barrier' ? measure.reasons : measure.kind === 'mandate-rally' ? measure.purpose : '';

export function urgentTitleOf({ visit, words: { urgent } }: Sheet, measure: Measure): string {
  if (measure.kind !== 'raise-barrier') return urgent.rally({ place: 'place' in measure ? measure.place : '' });
  const { materials } = measure.scope;
  const names = materials === 'all' ? [urgent.allMaterials] : materials.map((code) => materialInWords(visit, code));
  return urgent.barrier({ materials: visit.say.list(names) });
}

/** Suggests the last day on which the earliest possible meeting's decision could be in force. */
export function urgentFieldsFromQuery({ query, community, now, say }: Visit): readonly Entry[] {
  const limits = community && emergencyRuleOf(community);
  if (!limits || query[URGENT] === undefined) return [];
  const lastDay = dayOf(msOf(after(after(now, limits.notice), limits.effect)), say.timeZone);
  return [
    [URGENT, 'true'],
    ['until', lastDay],
  ];
}

// An incident's name, which is the same on every page and in every email and alert.
import { LOCALES, message, translatable, type Language } from '#messages';
import type { IncidentKind } from './incident.events.ts';
import type { IncidentState } from './incident.ts';
import { findingOf } from './standing.ts';

export const incidentNamesIn = translatable('incidentNames', {
  kinds: {
    hurt: 'injury',
    heat: 'fire or heat',
    leak: 'leak or gas',
    'break-in': 'break-in',
    damage: 'damage',
    other: 'incident',
    // Witnesses confirm the damage, not its cause, which may turn out to be an accident.
    sabotage: 'suspected sabotage',
  },
  findings: { accident: 'accident', 'false-alarm': 'false alarm' },
  found: message<{ finding: string; alarm: string }>('<capital>{finding}</capital>: {alarm}'),
  named: message<{ what: string; place?: string | undefined }>(
    '<capital>{what}</capital>{hasPlace, select, true { at {place}} other {}}',
  ),
});

const BY_URGENCY: readonly IncidentKind[] = ['hurt', 'heat', 'leak', 'break-in', 'sabotage', 'damage', 'other'];

/** Danger to people comes first, whenever it was reported. */
export const sortByUrgency = (kinds: readonly IncidentKind[]): IncidentKind[] =>
  BY_URGENCY.filter((kind) => kinds.includes(kind));

export interface NamedIncident {
  readonly kinds: readonly IncidentKind[];
  readonly location?: string | null | undefined;
  /** Left out for an open incident. */
  readonly state?: IncidentState;
  readonly isAccident?: boolean | undefined;
}

/**
 * For example `Injury and break-in at East yard`, `False alarm: Injury at East yard` or `Accident at East yard`. An alarm
 * of no particular kind is named only if there is nothing else to say.
 */
export function nameIncident(
  language: Language,
  { kinds, location, state = 'open', isAccident }: NamedIncident,
): string {
  const words = incidentNamesIn(language);
  const finding = findingOf({ state, isAccident });
  const place = location ?? undefined;
  const telling = sortByUrgency(kinds).flatMap((kind) => (kind === 'other' ? [] : words.kinds[kind]));
  if (telling.length === 0) return words.named({ what: finding ? words.findings[finding] : words.kinds.other, place });
  const alarm = words.named({ what: new Intl.ListFormat(LOCALES[language]).format(telling), place });
  return finding ? words.found({ finding: words.findings[finding], alarm }) : alarm;
}

// An incident's name, which is the same on every page and in every email and alert.
import { LOCALES, message, translatable, type Language } from '#messages';
import type { IncidentKind } from './incident.events.ts';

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
  accident: 'accident',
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
  readonly isAccident?: boolean | undefined;
}

/** For example `Injury and break-in at East yard`. An alarm of no particular kind is named only if there is no other. */
export function nameIncident(language: Language, { kinds, location, isAccident }: NamedIncident): string {
  const words = incidentNamesIn(language);
  const telling = sortByUrgency(kinds).filter((kind) => kind !== 'other');
  const nameKind = (kind: IncidentKind) => (kind === 'sabotage' && isAccident ? words.accident : words.kinds[kind]);
  const listed = telling.length > 0 ? telling.map(nameKind) : [words.kinds.other];
  return words.named({ what: new Intl.ListFormat(LOCALES[language]).format(listed), place: location ?? undefined });
}

// The field for choosing a place or a facility, or naming a new place.
import { requireName, type ChosenPlace } from '#web/pages/custody/lots/inline-registration.ts';
import { PlaceField } from '#web/pages/custody/lots/place-field.tsx';
import { NEW_OPTION } from '#web/kit/form.tsx';
import { findByName, resolveName } from '#web/kit/typed-name.ts';
import type { Visit } from '#web/visit.ts';
import { readSites, type AlarmSite } from './sites.ts';
import { NameQuestion } from '#web/kit/name-question.tsx';
import { incidentsView, ESCALATION_LIMIT } from '#defence/incidents';
import { after, msOf } from '#kernel';

interface Props {
  readonly visit: Visit;
  readonly label: string;
  readonly sites: readonly AlarmSite[];
}

export function SiteField({ visit, label, sites }: Props) {
  const options = sites.map(({ key, name }) => [key, name] as const);
  return (
    <>
      <NameQuestion visit={visit} />
      <PlaceField visit={visit} label={label} options={[['', visit.words.incidents.alarm.choosePlace], ...options]} />
    </>
  );
}

/** Turns what a `SiteField` sent into a command's properties. A typed name that is in the list adds no second place. */
export async function readChosenSite(
  visit: Visit,
  { place, newPlace }: ChosenPlace,
): Promise<{ readonly site: string } | { readonly newPlace: string }> {
  if (place !== NEW_OPTION) return { site: place };
  const name = requireName('newPlace', newPlace);
  const entries = (await readSites(visit)).all().map((site) => ({ ...site, id: site.key }));
  // The answer holds up the alarm, so only a place that people have just been called to is asked about.
  const open = [...(await visit.read(incidentsView)).incident.scan({ state: 'open' })].filter(
    ({ openedAt }) => visit.say.now < msOf(after(openedAt, ESCALATION_LIMIT)),
  );
  const alarmed = entries.filter(({ ids }) =>
    open.some(({ place: at, facility }) => ids.includes(facility ?? at ?? '')),
  );
  const known =
    findByName({ kind: 'place', entries }, name) ??
    resolveName(visit, { kind: 'place', entries: alarmed, asksAboutPlaces: true }, name);
  return known ? { site: known.id } : { newPlace: name };
}

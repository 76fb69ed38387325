// The form that starts a stock count, and the list of earlier counts.
import type { CountRow } from '#custody/counts';
import { Select } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { handlesMaterial } from '../lots/handled-parties.ts';
import { WhenField } from '#web/kit/backdate-field.tsx';

interface Counts {
  readonly visit: Visit;
  readonly places: readonly (readonly [id: string, name: string])[];
  readonly rows: readonly CountRow[];
  readonly next: string | undefined;
}

function StartCountForm({ visit, places }: Pick<Counts, 'visit' | 'places'>) {
  const { start: words } = visit.words.custody.counts;
  return (
    <Section title={words.title}>
      {places.length === 0 ? (
        <p>
          <a href="/places">{words.noPlace}</a>
        </p>
      ) : (
        <form action="/counts/new">
          <Select visit={visit} name="place" label={words.place} options={places} />
          <WhenField visit={visit} label={words.when} hint={words.whenHint} />
          <div class="acts">
            <button class="btn">{words.act}</button>
          </div>
        </form>
      )}
    </Section>
  );
}

export function CountsPage({ visit, places, rows, next }: Counts) {
  const { counts: words } = visit.words.custody;
  return (
    <>
      <Headline detail={rows.length === 0 && words.none}>
        <Phrase of={words.heading()} />
      </Headline>
      <div class="two">
        {handlesMaterial(visit) && <StartCountForm visit={visit} places={places} />}
        {rows.length > 0 && (
          <Section title={words.all}>
            <List>
              {rows.map(({ key, location, countedBy, occurredAt, waiting }) => (
                <ListItem
                  href={visit.to(`/counts/${key}`)}
                  title={location}
                  detail={
                    <>
                      {words.by({ who: visit.name(countedBy), when: visit.say.dayAndTime(occurredAt) })}
                      {waiting > 0 && <div class="wait">{words.isOpen}</div>}
                    </>
                  }
                />
              ))}
            </List>
            <Pager visit={visit} next={next} path="/counts" label={words.older} />
          </Section>
        )}
      </div>
    </>
  );
}

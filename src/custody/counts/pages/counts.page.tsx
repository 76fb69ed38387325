// The form that starts a stock count, and the list of earlier counts.
import type { CountRow } from '../index.ts';
import { Field, Select } from '#web/kit/form.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';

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
          <Field visit={visit} name="when" type="datetime-local" label={words.when} hint={words.whenHint} />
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
      <h1>
        <Phrase of={words.heading()} />
      </h1>
      <div class="two">
        {!visit.isPast && <StartCountForm visit={visit} places={places} />}
        <Section title={words.all}>
          {rows.length === 0 && <p>{words.none}</p>}
          <ul class="news">
            {rows.map(({ key, location, countedBy, occurredAt, waiting }) => (
              <li>
                <a href={visit.to(`/counts/${key}`)}>{location}</a>
                <span>{words.by({ who: visit.name(countedBy), when: visit.say.dayAndTime(occurredAt) })}</span>
                {waiting > 0 && <span>{words.outcomes.waiting}</span>}
              </li>
            ))}
          </ul>
          <Pager visit={visit} next={next} path="/counts" label={words.older} />
        </Section>
      </div>
    </>
  );
}

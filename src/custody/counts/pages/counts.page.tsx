// The form that starts a stock count, and the list of earlier counts.
import type { CountRow } from '../index.ts';
import { Field, Select } from '#web/kit/form.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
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
    <section>
      <h2>{words.title}</h2>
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
    </section>
  );
}

export function CountsPage({ visit, places, rows, next }: Counts) {
  const { counts: words } = visit.words.custody;
  return (
    <>
      <h1>
        <Phrase of={words.heading} />
      </h1>
      <div class="two">
        {!visit.isPast && <StartCountForm visit={visit} places={places} />}
        <section>
          <h2>{words.all}</h2>
          {rows.length === 0 && <p>{words.none}</p>}
          <ul class="news">
            {rows.map(({ key, location, countedBy, occurredAt, waiting }) => (
              <li>
                <a href={visit.to(`/counts/${key}`)}>{location}</a>
                <span>{words.by(visit.name(countedBy), visit.say.dayAndTime(occurredAt))}</span>
                {waiting > 0 && <span>{words.outcomes.waiting}</span>}
              </li>
            ))}
          </ul>
          {next !== undefined && (
            <p>
              <a href={visit.to(`/counts?cursor=${encodeURIComponent(next)}`)}>{words.older}</a>
            </p>
          )}
        </section>
      </div>
    </>
  );
}

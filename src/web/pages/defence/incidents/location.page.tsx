// Asks where an incident is: on the incident's page right after the alarm, and on a page of its own to correct it.
import { ErrorSummary, PostForm } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import type { IncidentRow } from '#defence/incidents';
import { SiteField } from './site-field.tsx';
import type { AlarmSite } from './sites.ts';
import { incidentTitle } from './subject.ts';

interface Props {
  readonly visit: Visit;
  readonly row: IncidentRow;
  readonly sites: readonly AlarmSite[];
}

export function LocationForm({ visit, row, sites }: Props) {
  const { location: words } = visit.words.incidents;
  return (
    <PostForm action={`/incidents/${row.key}/place`} id="where" class="yours where-is-it">
      <SiteField visit={visit} label={words.question} sites={sites} />
      <div class="acts">
        <button class="btn wide">{words.submit}</button>
      </div>
    </PostForm>
  );
}

export function LocationPage(props: Props) {
  const { visit, row } = props;
  const { location: words } = visit.words.incidents;
  return (
    <div class="slim">
      <p class="when">
        <a href={`/incidents/${row.key}`}>{incidentTitle(visit, row)}</a>
      </p>
      <h1>
        <b>{row.location === null ? words.title : words.correct}</b>
      </h1>
      <p class="quote">{words.consequence}</p>
      <ErrorSummary visit={visit} labels={{ place: words.question, newPlace: words.question }} />
      <LocationForm {...props} />
    </div>
  );
}

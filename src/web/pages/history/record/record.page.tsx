// The record page: its filters, its entries, and links to past states.
import type { EventCatalogue } from '#kernel';
import { AsOfField } from '#web/kit/as-of-field.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Field } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import type { Named } from '#web/kit/members.ts';
import { More } from '#web/kit/more.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import { WhatChanged } from '#web/kit/two-days.tsx';
import type { Visit } from '#web/visit.ts';
import type { Filter } from './filter.ts';
import { recordPath, type Line, type HistoryLines } from './histories.ts';
import { LogEntriesByDay } from './history.tsx';
import type { Subject } from './subjects.ts';
import { StoredEvent } from './stored-event.tsx';

/** A name typed into a filter, and the things or people that match it. */
interface Choice {
  readonly search: string;
  readonly options: readonly Named[];
}

export interface RecordPageData {
  readonly catalogue: EventCatalogue;
  readonly filter: Filter;
  readonly fault: string | undefined;
  readonly subject: Subject | undefined;
  readonly choices: Partial<Record<'about' | 'by', Choice>>;
  /** The matching entries. Undefined while the filter is invalid or a typed name is still ambiguous. */
  readonly told: HistoryLines | undefined;
}

interface Props {
  readonly visit: Visit;
  readonly seen: RecordPageData;
}

/** The query parameter that holds the typed name for each filter. */
export const SEARCHES = { about: 'thing', by: 'person' } as const;

/** The URL of this page with some filters changed, starting again from the newest entry. */
function pathWithFilters(
  { visit, seen: { filter } }: Props,
  changes: Readonly<Record<string, string | undefined>>,
): string {
  const { about, by, from, to } = filter;
  const typed = { thing: visit.query['thing'] || undefined, person: visit.query['person'] || undefined };
  return visit.to(recordPath({ about, by, from, to, ...typed, ...changes }));
}

function NameFilterField(props: Props & { readonly name: keyof typeof SEARCHES; readonly chosen: string | undefined }) {
  const { visit, seen, name, chosen } = props;
  const { filters } = visit.words.record;
  const field = SEARCHES[name];
  if (chosen === undefined)
    return <Field visit={visit} name={field} type="search" value={seen.choices[name]?.search} {...filters[name]} />;
  return (
    <p class="field">
      {filters[name].label}
      <input type="hidden" name={name} value={seen.filter[name]} />
      <span class="chosen">
        {chosen}
        <a href={pathWithFilters(props, { [name]: undefined })} aria-label={`${filters.remove}: ${chosen}`}>
          {filters.remove}
        </a>
      </span>
    </p>
  );
}

function RecordFilterForm(props: Props) {
  const { visit, seen } = props;
  const { filters, thisMatter } = visit.words.record;
  const { about, by, from, to } = seen.filter;
  return (
    <section class="fold no-print">
      <details open={!seen.told || [by, from, to].some(Boolean)}>
        <summary>{filters.title}</summary>
        <form class="record-filters" action="/record" role="search">
          <AsOfField visit={visit} />
          <NameFilterField {...props} name="about" chosen={about && (seen.subject?.name ?? thisMatter)} />
          {visit.viewer.person !== undefined && (
            <NameFilterField {...props} name="by" chosen={by && visit.capitalisedName(by)} />
          )}
          <Field visit={visit} name="from" type="date" label={filters.from} value={visit.query['from']} />
          <Field visit={visit} name="to" type="date" label={filters.to} value={visit.query['to']} />
          <div class="acts">
            <button class="btn">{filters.show}</button>
          </div>
        </form>
      </details>
    </section>
  );
}

function MatchingNamesList(props: Props & { readonly name: keyof typeof SEARCHES }) {
  const { visit, seen, name } = props;
  const { filters } = visit.words.record;
  const choice = seen.choices[name];
  if (!choice) return null;
  if (choice.options.length === 0) return <p class="wrong">{filters.noMatch({ search: choice.search })}</p>;
  return (
    <Section title={filters.which({ search: choice.search })}>
      <List>
        {choice.options.map(({ id, name: called }) => (
          <ListItem title={called} href={pathWithFilters(props, { [name]: id, [SEARCHES[name]]: undefined })} />
        ))}
      </List>
    </Section>
  );
}

function linkToMoment({ visit, seen: { subject } }: Props, { position }: Line) {
  if (subject?.path === undefined || position < (subject.since ?? 0)) return null;
  return <a href={`${subject.path}?asOf=${position}`}>{visit.words.record.asItWas}</a>;
}

function RecordResults(props: Props & { readonly told: HistoryLines }) {
  const { visit, seen, told } = props;
  const { record } = visit.words;
  const { lines, before } = told;
  return (
    <section>
      {lines.length === 0 && <p>{record.nothing}</p>}
      <LogEntriesByDay
        visit={visit}
        lines={lines}
        actions={(line) => linkToMoment(props, line)}
        stored={(event) => <StoredEvent visit={visit} catalogue={seen.catalogue} event={event} />}
      />
      <p class="acts no-print">
        <Pager
          visit={visit}
          next={before}
          path="/record"
          query={seen.filter}
          param="before"
          rel="next"
          label={record.older}
          inline
          button
        />
        {seen.filter.before !== undefined && <a href={pathWithFilters(props, {})}>{record.latest}</a>}
      </p>
    </section>
  );
}

function RecordHeading({ visit, seen: { filter, subject } }: Props) {
  const { record, proofs } = visit.words;
  if (filter.about === undefined)
    return (
      <Headline
        detail={visit.viewer.person === undefined ? record.forVisitors : record.intro}
        actions={
          <More visit={visit}>
            <a href="/record/key">{proofs.link}</a>
          </More>
        }
      >
        {record.headline}
      </Headline>
    );
  const actions = subject?.path !== undefined && (
    <>
      <ButtonLink href={visit.to(subject.path)}>{record.itsPage}</ButtonLink>
      {subject.kind && <WhatChanged visit={visit} about={filter.about} />}
    </>
  );
  return (
    <Headline actions={actions}>
      {subject ? <Phrase of={record.historyOf({ name: subject.name })} /> : record.history}
    </Headline>
  );
}

export function RecordPage(props: Props) {
  const { seen } = props;
  return (
    <div class="record">
      <RecordHeading {...props} />
      {seen.fault !== undefined && <p class="wrong">{seen.fault}</p>}
      <div class="lead">
        <MatchingNamesList {...props} name="about" />
        <MatchingNamesList {...props} name="by" />
        <RecordFilterForm {...props} />
        {seen.told && <RecordResults {...props} told={seen.told} />}
      </div>
    </div>
  );
}

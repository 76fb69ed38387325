// What the pages under "What changed?" share. Each compares the end of one day with the end of a later one.
import type { ComponentChildren } from 'preact';
import { parsePeriod } from '#http';
import { addDays, dayOf, Rejection, type Day } from '#kernel';
import type { Visit } from '../visit.ts';
import { AsOfField } from './as-of-field.tsx';
import { ButtonLink } from './button-link.tsx';
import { Field } from './form.tsx';

export interface Moment {
  readonly day: Day;
  /** The end of the day, a time on it, or the present. */
  readonly kind: 'end' | 'time' | 'now';
  readonly text: string;
}

export interface Span {
  readonly earlier: Moment;
  readonly later: Moment;
  /** True if something that is not a date was given, and the usual day has taken its place. */
  readonly isMistyped: boolean;
}

export const momentAt = ({ say }: Visit, ms: number): Moment => ({
  day: dayOf(ms, say.timeZone),
  kind: 'time',
  text: `${say.dayAndYear(ms)}, ${say.time(ms)}`,
});

/** A day that is not over yet ends at the moment that is being read. */
function endOfDay(visit: Visit, day: Day): Moment {
  const { say, isPast } = visit;
  const present = momentAt(visit, say.now);
  if (day < present.day) return { day, kind: 'end', text: say.dayAndYear(say.noonOn(day)) };
  return isPast ? present : { ...present, kind: 'now' };
}

/** Undefined for an empty field, and null for something that is not a date. */
function readDay({ query, say }: Visit, name: 'from' | 'to'): Day | null | undefined {
  try {
    return parsePeriod({ from: query[name] }, say.timeZone)?.from;
  } catch (error) {
    if (error instanceof Rejection) return null;
    throw error;
  }
}

/**
 * Reads the two days in either order. The future is today. Somebody who gives one day twice wants to know what happened
 * on it, so it is compared with the day before.
 */
export function parseSpan(visit: Visit, usualStart: (later: Day) => Day): Span {
  const from = readDay(visit, 'from');
  const to = readDay(visit, 'to');
  const today = dayOf(visit.say.now, visit.say.timeZone);
  const atMost = (day: Day, last: Day): Day => (day < last ? day : last);
  const second = atMost(to ?? today, today);
  const first = from ? atMost(from, today) : atMost(usualStart(second), second);
  const later = first > second ? first : second;
  const earlier = atMost(atMost(first, second), addDays(later, -1));
  return { earlier: endOfDay(visit, earlier), later: endOfDay(visit, later), isMistyped: from === null || to === null };
}

export const describeSpan = ({ words }: Visit, { earlier, later }: Span): string =>
  words.record.compare.span({ from: earlier.text, fromKind: earlier.kind, to: later.text, toKind: later.kind });

interface FormProps {
  readonly visit: Visit;
  readonly span: Span;
  /** The fields that say what is compared. */
  readonly children: ComponentChildren;
}

export function SpanForm({ visit, span: { earlier, later, isMistyped }, children }: FormProps) {
  const { compare, faults } = visit.words.record;
  return (
    <>
      {isMistyped && (
        <p class="wrong" role="alert">
          {faults.day}
        </p>
      )}
      <form class="filters no-print" action={visit.path}>
        <AsOfField visit={visit} />
        <Field visit={visit} name="from" type="date" label={compare.earlier} value={earlier.day} />
        <Field visit={visit} name="to" type="date" label={compare.later} value={later.day} />
        {children}
        <button class="btn">{compare.submit}</button>
      </form>
    </>
  );
}

export const whatChangedPath = (about: string): string => `/record/compare?about=${encodeURIComponent(about)}`;

/** `about` is a subject of the record. Without it, the link is for the stock. */
export function WhatChanged({
  visit,
  about,
  material,
}: {
  visit: Visit;
  about?: string;
  material?: string | undefined;
}) {
  const stock = material === undefined ? '/stock/changes' : `/stock/changes?material=${encodeURIComponent(material)}`;
  const path = about === undefined ? stock : whatChangedPath(about);
  return (
    <ButtonLink variant="secondary" href={visit.to(path)}>
      {visit.words.record.compare.title}
    </ButtonLink>
  );
}

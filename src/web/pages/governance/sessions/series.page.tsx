// How a session repeats, and which one follows it.
import type { Visit } from '#web/visit.ts';
import type { Series } from '#governance/sessions/series.ts';
import type { SessionRow, SessionTables } from '#governance/sessions/sessions.queries.ts';

/** For example: `Every other Tuesday`. */
export function describeSeries({ words, say }: Visit, { rhythm, regularStart, week }: Series): string {
  const weekday = new Date(`${regularStart}Z`).toLocaleDateString(say.locale, { weekday: 'long', timeZone: 'UTC' });
  return words.sessions.series.every({ rhythm, weekday, week });
}

interface Props {
  readonly visit: Visit;
  readonly tables: SessionTables;
  readonly row: SessionRow;
}

export function WhatFollows({ visit, tables, row: { followedBy, seriesEnded } }: Props) {
  const { series: words } = visit.words.sessions;
  if (followedBy === null) return seriesEnded === 'abandoned' ? <p>{words.abandoned}</p> : null;
  const when = visit.say.moment(tables.session.require(followedBy).beginsAt);
  return (
    <p class="no-print">
      <a href={visit.to(`/sessions/${followedBy}`)}>{words.next({ when })}</a>
    </p>
  );
}

// The tables of sessions, which the rows of their minutes also read.
import { json, nullable, oneOf, temporal } from '#runtime';
import { itemIdOf } from './agenda.ts';
import type { Series } from './series.ts';
import type { AgendaItem, SessionKind } from './session.events.ts';

export const SESSION_STATES = ['convened', 'open', 'closed', 'called-off', 'never-opened'] as const;
export type SessionState = (typeof SESSION_STATES)[number];

export const sessionTables = {
  /** Keyed by SessionId. */
  session: temporal(
    {
      state: oneOf<SessionState>(),
      kind: oneOf<SessionKind>(),
      title: 'text',
      place: 'text',
      reasons: 'text?',
      convenedBy: 'text',
      convenedAt: 'instant',
      beginsAt: 'instant',
      endsAt: 'instant',
      openedAt: 'instant?',
      closedAt: 'instant?',
      agenda: json<readonly AgendaItem[]>(),
      calledOffBecause: 'text?',
      /** True for an emergency session that held no vote. It does not delay other conveners. */
      idle: 'boolean',
      series: nullable(json<Series>()),
      /** The id of the next session of its series, once that is convened. */
      followedBy: 'text?',
      calendarId: 'text?',
      seriesEnded: nullable(oneOf<'stopped' | 'abandoned'>()),
      movedAt: 'instant?',
      movedBy: 'text?',
      /** Set for a past session that was entered afterwards. */
      enteredAt: 'instant?',
      secretary: 'text?',
      council: 'boolean',
    },
    [['state'], ['kind'], ['state', 'kind']],
    { ordered: ['beginsAt'], text: ['title', 'place'] },
  ),
  /**
   * Keyed by SessionId, apart from the large session row. `checkedIn` counts those who checked in themselves, and
   * `listed` those whom the minutes list as present.
   */
  attendance: temporal({ present: 'integer', checkedIn: 'integer', listed: 'integer' }),
  /** Keyed by `presenceKey`. */
  attendee: temporal(
    { session: 'text', person: 'text', isListed: 'boolean', hasCheckedIn: 'boolean', apologisedFor: 'text?' },
    [
      ['session', 'isListed'],
      ['session', 'isListed', 'apologisedFor'],
    ],
  ),
  /** The agendas' items, and since when each has been on its agenda. Keyed by `noteKey`. */
  item: temporal({ session: 'text', proposal: 'text?', words: 'text?', listedAt: 'instant' }, [['proposal']], {
    text: ['words'],
  }),
};

export const noteKey = (session: string, item: AgendaItem): string => `${session}/${itemIdOf(item)}`;

// Sessions that repeat and move, and the items that members put on their agenda.
import { describe, expect, test } from '@jest/globals';
import { membership, communityView } from '#community';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold } from '#governance/proposal-state/proposal.ts';
import { agendaItemDecider } from '#governance/sessions/agenda-item.ts';
import { followingSessionDecider, followingSessionProcess, scheduleDecider } from '#governance/sessions/schedule.ts';
import type { SessionEvent } from '#governance/sessions/session.events.ts';
import { sessionDecider, sessionEndProcess } from '#governance/sessions/session.ts';
import { derivedId, SYSTEM_ACTOR, type Role } from '#kernel';
import { noticesProcess } from '#personal/notices';
import { addressSession } from '#personal/notices/addressing.ts';
import { composeNoticeText } from '#personal/notices/letters.ts';
import type { PendingNotice } from '#personal/notices/notice.ts';
import { COMMAND, folded, given, NOON } from '../../support/given.ts';
import { tablesAfter } from '../../support/memory-tables.ts';
import { frozen, inDeliberation, NOOR, P, ZARA } from '../village.ts';
import { as, CHARTER, closed, convened, inDays, lasting, opened, weeklyFrom } from './meetings.ts';

const NEXT = derivedId(COMMAND);
const SOUP = { words: 'Soup', by: ZARA, id: derivedId(COMMAND, 'item') };
const weekly = (more: object = {}) => convened('s', inDays(1), { series: weeklyFrom(inDays(1)), ...more });
const chair = (role: Role = 'steward', more: object = {}) => ({
  charter: CHARTER,
  membership: as(role),
  proposals: [],
  ...more,
});
const moved = (days: number, more: object = {}): SessionEvent => ({
  type: 'SessionMoved',
  data: { session: 's', by: NOOR, title: 'Weekly', place: 'The yard', ...lasting(inDays(days)), ...more },
});
const calledOff: SessionEvent = {
  type: 'SessionCalledOff',
  data: { session: 's', by: NOOR, reason: 'Rain', title: 'Weekly', ...lasting(inDays(1)), repeats: true },
};
const neverOpened: SessionEvent = {
  type: 'SessionClosed',
  data: { session: 's', reason: 'NeverOpened', repeats: true },
};
const stopped: SessionEvent = { type: 'RepeatingStopped', data: { session: 's', by: NOOR } };

describe('a repeating session', () => {
  const follow = (past: readonly SessionEvent[], wasAttended = false, actor = SYSTEM_ACTOR) =>
    given(followingSessionDecider, past, { charter: CHARTER, wasAttended }).when(
      'ConveneFollowingSession',
      { session: 's' },
      { actor },
    );
  const next = (more: object = {}) =>
    convened(NEXT, inDays(8), { series: weeklyFrom(inDays(8)), follows: 's', calendarId: expect.any(String), ...more });
  // A weekly series does not use its week of the month, and keeps the first one's.
  const nextWeek = (more: object = {}) => next({ series: { ...weeklyFrom(inDays(8)), week: 4 }, ...more });
  const held = [weekly({ agenda: [SOUP] }), opened('s'), closed('s', { repeats: true })];

  test('is called with its rhythm', () => {
    given(sessionDecider, [], chair())
      .when(
        'ConveneSession',
        {
          kind: 'ordinary',
          title: 'Weekly',
          place: 'Main hall',
          proposals: [],
          items: [],
          ...lasting(inDays(1)),
          repeats: 'weekly',
        },
        { actor: NOOR },
      )
      .then(convened(NEXT, inDays(1), { series: weeklyFrom(inDays(1)) }));
  });

  test('is followed by one with an empty agenda, once, and only by the service', () => {
    follow(held).then(nextWeek());
    follow([...held, nextWeek()]).thenRefused('DoesNotRepeat');
    follow(held, false, NOOR).thenRefused('DoesNotRepeat');
    follow([weekly()]).thenRefused('DoesNotRepeat');
  });

  test('owes the following one when it ends or is called off, until that is called', () => {
    given(sessionDecider, [weekly(), opened('s')], chair())
      .when('CloseSession', { session: 's' }, { actor: NOOR })
      .then(closed('s', { repeats: true }));
    given(sessionDecider, [weekly()], chair())
      .when('CallOffSession', { session: 's', reason: 'Rain' }, { actor: NOOR })
      .then(calledOff);
    given(followingSessionProcess, held).thenOwed('s');
    given(followingSessionProcess, [weekly(), calledOff]).thenOwed('s');
    given(followingSessionProcess, [...held, nextWeek()]).thenOwed();
    given(followingSessionProcess, [weekly(), opened('s'), closed('s')]).thenOwed();
  });

  test('passes its items on if it did not take place, but not its proposals', () => {
    follow([weekly({ agenda: [{ proposal: P, textRevision: 1 }, SOUP] }), calledOff]).then(
      nextWeek({ agenda: [SOUP] }),
    );
    follow([weekly({ agenda: [SOUP] }), neverOpened], true).then(nextWeek({ agenda: [SOUP] }));
  });

  test('stops by itself after three in a row that nobody attended or opened', () => {
    follow([weekly(), neverOpened]).then(nextWeek({ missed: 1 }));
    follow([weekly({ missed: 1 }), neverOpened]).then(nextWeek({ missed: 2 }));
    follow([weekly({ missed: 2 }), neverOpened]).then({ type: 'RepeatingStopped', data: { session: 's' } });
    follow([weekly({ missed: 2 }), neverOpened], true).then(nextWeek());
    follow([weekly({ missed: 2 }), calledOff]).then(nextWeek());
  });

  test('still takes place after a steward stops repeating it, and is the last', () => {
    const stop = (past: readonly SessionEvent[], role?: Role) =>
      given(scheduleDecider, past, chair(role)).when('StopRepeating', { session: 's' }, { actor: NOOR });
    stop([weekly()]).then(stopped);
    stop([weekly()], 'keeper').thenRefused('MayNotConvene');
    stop([weekly(), stopped]).thenRefused('DoesNotRepeat');
    given(sessionDecider, [weekly(), stopped, opened('s')], chair())
      .when('CloseSession', { session: 's' }, { actor: NOOR })
      .then(closed('s'));
  });

  test('returns to its regular time and place after one was moved, unless the following moved too', () => {
    follow([weekly(), moved(3), calledOff]).then(nextWeek());
    const series = weeklyFrom(inDays(3), 'The yard');
    follow([weekly(), moved(3, { series }), calledOff]).then(
      next({ ...lasting(inDays(10)), place: 'The yard', series: { ...series, regularStart: inDays(10).slice(0, 16) } }),
    );
  });
});

describe('moving a session', () => {
  const move = (past: readonly SessionEvent[], how: object = {}, context = chair(), now = NOON) =>
    given(scheduleDecider, past, context).when(
      'MoveSession',
      { session: 's', beginsAt: inDays(3), place: 'The yard', ...how },
      { actor: NOOR, now },
    );

  test('keeps its id, length and agenda', () => {
    const { state } = move([weekly({ agenda: [SOUP] })]).then(moved(3));
    expect(state.present).toMatchObject([{ session: 's', agenda: [SOUP], ...lasting(inDays(3)) }]);
  });

  test('can take the following ones along, if there are any', () => {
    move([weekly()], { following: true }).then(moved(3, { series: weeklyFrom(inDays(3), 'The yard') }));
    move([weekly(), moved(3)], { following: true }).then(moved(3, { series: weeklyFrom(inDays(3), 'The yard') }));
    move([convened('s', inDays(1))], { following: true }).thenRefused('DoesNotRepeat');
  });

  test('is for stewards, before it begins, to another time that is still to come', () => {
    move([weekly()], {}, chair('keeper')).thenRefused('MayNotConvene');
    move([weekly()], {}, chair(), inDays(1)).thenRefused('SessionHasBegun');
    move([weekly()], { beginsAt: inDays(-1) }).thenRefused('NoticeTooShort');
    move([weekly()], { beginsAt: inDays(400) }).thenRefused('InvalidSessionTime');
    move([weekly(), moved(3)]).thenRefused('TimeAndPlaceUnchanged');
  });

  test('is refused once a show of hands is called for it', () => {
    const called = frozen();
    const byHands = { ...called, data: { ...called.data, meeting: 's' } } as ProposalEvent;
    const proposals = [folded(proposalFold, ...inDeliberation, byHands)];
    move([weekly()], {}, chair('steward', { proposals })).thenRefused('MoveWouldPostponeVote');
  });

  test('moves its automatic end, and replaces an unsent invitation with a notice of the move', () => {
    expect(given(sessionEndProcess, [weekly(), moved(3)]).owed.get('s')?.due).toBe(lasting(inDays(3)).endsAt);
    given(noticesProcess, [weekly(), moved(3), moved(4)]).thenOwed('session.s.moved');
    given(noticesProcess, [weekly(), moved(3), calledOff]).thenOwed('session-off.s');
  });

  test('tells the members the new time and place', () => {
    const [owed] = given(noticesProcess, [weekly(), moved(3), moved(4)]).owed.values();
    const about = addressSession(owed?.data as PendingNotice, { community: tablesAfter(communityView, []) }, NOON);
    expect(about && composeNoticeText('session', about.facts, 'en', 'UTC')).toEqual([
      'Meeting moved: Weekly',
      expect.stringMatching(/It will be held on Thursday, June 25, 2026 .* Place: The yard$/),
    ]);
  });

  test('to another place keeps a series on the last Tuesday, even if that is the fourth', () => {
    const beginsAt = '2027-01-26T19:00:00.000Z';
    const series = { ...weeklyFrom(beginsAt), rhythm: 'monthly', week: 5 };
    const { state } = move([convened('s', beginsAt, { series })], { beginsAt, following: true });
    expect(state.present[0]?.series).toEqual({ ...series, place: 'The yard' });
  });
});

describe('an item from a member', () => {
  const revised = (...agenda: { words: string; by?: string; id?: string }[]): SessionEvent => ({
    type: 'AgendaRevised',
    data: { session: 's', by: ZARA, agenda },
  });
  const add = (past: readonly SessionEvent[], words = 'Soup', who = as()) =>
    given(agendaItemDecider, past, { membership: who }).when('AddAgendaItem', { session: 's', words }, { actor: ZARA });
  const withdraw = (past: readonly SessionEvent[], actor = ZARA) =>
    given(agendaItemDecider, past, { membership: as() }).when(
      'WithdrawAgendaItem',
      { session: 's', words: 'Soup' },
      { actor },
    );

  test('goes at the end of the agenda, as one line, until the session ends', () => {
    add([weekly({ agenda: [{ words: 'Keys' }] }), opened('s')], ' Soup\n').then(revised({ words: 'Keys' }, SOUP));
    add([weekly(), opened('s'), closed('s')]).thenRefused('NoSuchSession');
  });

  test('is refused from an outsider, in an emergency, twice, and on a full agenda', () => {
    add([weekly()], 'Soup', membership.initial).thenRefused('MembersOnly');
    add([convened('s', NOON, { kind: 'emergency' })]).thenRefused('AgendaIsCalled');
    add([weekly(), revised(SOUP)]).thenRefused('AlreadyOnAgenda');
    add([weekly(), revised(...Array.from({ length: 100 }, (_, n) => ({ words: `${n}` })))]).thenRefused('AgendaIsFull');
  });

  test('can be taken back by that member alone, until the session is opened', () => {
    withdraw([weekly(), revised(SOUP)]).then(revised());
    withdraw([weekly(), revised(SOUP)], NOOR).thenRefused('NotYourItem');
    withdraw([weekly(), revised(SOUP), opened('s')]).thenRefused('NotYourItem');
  });

  test('stays theirs when a steward rewrites the agenda around it', () => {
    given(sessionDecider, [weekly(), revised(SOUP)], chair())
      .when(
        'ReviseAgenda',
        { session: 's', proposals: [], items: [{ words: 'Keys' }, { words: 'Soup' }] },
        { actor: ZARA },
      )
      .then(revised({ words: 'Keys', id: derivedId(COMMAND, 'item 0') }, SOUP));
  });

  const revise = (past: readonly SessionEvent[], ...items: { words: string; id?: string }[]) =>
    given(sessionDecider, [weekly({ agenda: [SOUP] }), ...past], chair()).when(
      'ReviseAgenda',
      { session: 's', proposals: [], items },
      { actor: ZARA },
    );

  test('keeps its id but not its author when it is reworded by that id, and rewording is never guessed', () => {
    revise([], { words: 'Stew', id: SOUP.id }).then(revised({ id: SOUP.id, words: 'Stew' }));
    revise([], { words: 'Soups' }).then(revised({ words: 'Soups', id: derivedId(COMMAND, 'item 0') }));
    revise([], { words: 'Stew', id: NEXT }).thenRefused('NoSuchItem');
    revise([], { words: 'Stew', id: SOUP.id }, { words: 'Broth', id: SOUP.id }).thenRefused('NoSuchItem');
  });

  test('is the same item when it is taken off by mistake and put back', () => {
    revise([opened('s'), revised()], { words: 'Soup' }).then(revised(SOUP));
  });
});

describe('a secretary', () => {
  const named = (more: object = {}): SessionEvent => ({
    type: 'SecretaryNamed',
    data: { session: 's', by: ZARA, secretary: NOOR, ...more },
  });
  const does = (command: 'OpenSession' | 'CloseSession', past: readonly SessionEvent[], more: object = {}) =>
    given(sessionDecider, past, chair('keeper', more)).when(command, { session: 's' }, { actor: NOOR, now: inDays(1) });

  test('opens and closes an ordinary session while they are a member, but no emergency session', () => {
    does('OpenSession', [weekly()]).thenRefused('MayNotConvene');
    does('OpenSession', [weekly(), named()]).then(opened('s'));
    does('CloseSession', [weekly(), named(), opened('s')]).then(closed('s', { repeats: true }));
    does('OpenSession', [weekly(), named()], { membership: membership.initial }).thenRefused('MayNotConvene');
    does('OpenSession', [weekly({ kind: 'emergency' }), named()]).thenRefused('MayNotConvene');
  });

  test('leaves the closing to a steward while a show of hands is pending', () => {
    const waiting = { ...folded(proposalFold, ...inDeliberation), status: 'frozen', frozen: { meeting: 's' } };
    does('CloseSession', [weekly(), named(), opened('s')], { proposals: [waiting] }).thenRefused(
      'OnlyStewardClosesNow',
    );
  });
});

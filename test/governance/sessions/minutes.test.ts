// Minutes: notes and agreements, their correction and their approval.
import { describe, expect, test } from '@jest/globals';
import { minutesStream, type MinutesEvent } from '#governance/sessions/minutes/minutes.events.ts';
import { minutesInquiry } from '#governance/sessions/minutes/minutes.inquiry.ts';
import { minutesBefore, textOf } from '#governance/sessions/minutes/minutes.queries.ts';
import { minutesDecider } from '#governance/sessions/minutes/minutes.ts';
import { itemsInMinutes } from '#governance/sessions/minutes/text.ts';
import { SESSIONS_STREAM, type AgendaItem, type SessionEvent } from '#governance/sessions/session.events.ts';
import { sessionsView } from '#governance/sessions/sessions.view.ts';
import { after, derivedId, msOf, type Role } from '#kernel';
import { catalogue } from '#registry.ts';
import { readLogAsOf } from '#runtime';
import { at, COMMAND, given, NOON, recorded, type Past } from '../../support/given.ts';
import { logOf } from '../../support/log-of.ts';
import { tablesAfter } from '../../support/memory-tables.ts';
import { ILMARI, NOOR, ZARA } from '../village.ts';
import { as, CHARTER, closed, convened, inDays, opened } from './meetings.ts';

type History = readonly Past<SessionEvent | MinutesEvent>[];

const NEW = derivedId(COMMAND);
const SOUP = { words: 'Soup', id: 'soup' };
const BY_NOOR = { session: 's', by: NOOR };
const underWay: History = [convened('s', inDays(-7), { agenda: [SOUP] }), opened('s')];
const ended = at(closed('s'), { time: msOf(NOON) + 1 });

const noted = (note: string, by = NOOR): MinutesEvent => ({
  type: 'ItemNoted',
  data: { ...BY_NOOR, by, item: SOUP, note },
});
const agreed = (agreement: string, more: object = {}): MinutesEvent => ({
  type: 'AgreementRecorded',
  data: { ...BY_NOOR, agreement, text: 'Lentils', ...more },
});
const corrected = (more: object): MinutesEvent => ({
  type: 'AgreementCorrected',
  data: { ...BY_NOOR, agreement: 'a', text: 'Lentils', ...more },
});
const struck: MinutesEvent = { type: 'AgreementStruck', data: { ...BY_NOOR, agreement: 'a' } };
const ticked = (by: string, done = true): MinutesEvent => ({
  type: 'AgreementTicked',
  data: { session: 's', agreement: 'a', by, done },
});
const approved = (session = 's'): MinutesEvent => ({
  type: 'MinutesApproved',
  data: { session, by: ZARA, approvedIn: 'later', edition: 6 },
});
const revised = (...agenda: AgendaItem[]): SessionEvent => ({
  type: 'AgendaRevised',
  data: { session: 's', by: ILMARI, agenda },
});

/** The session `later`, which approves minutes, is always called. */
const tablesOf = (history: History) => tablesAfter(sessionsView, recorded([convened('later', NOON), ...history]));

/** The minutes of the session `s` after this history, as somebody with this role meets them. */
function minutesAfter(history: History, role: Role = 'steward', more: object = {}) {
  const { session, minutes, agreement, text } = tablesOf(history);
  return given(minutesDecider, [], {
    charter: CHARTER,
    membership: as(role),
    session: session.get('s'),
    items: text.get('s')?.text.items,
    minutes: minutes.get('s'),
    agreement: agreement.get('a'),
    replaced: agreement.get('old'),
    isMemberNamed: true,
    ...more,
  });
}

describe('a note', () => {
  const note = (history: History, item = 1, role?: Role) =>
    minutesAfter(history, role).when('NoteItem', { session: 's', item, note: 'Oren brings it.' }, { actor: NOOR });

  test('is written by the chair, on an item of the agenda', () => {
    note(underWay).then(noted('Oren brings it.'));
    note(underWay, 2).thenRefused('NoSuchItem', { items: 1 });
    note(underWay, 1, 'keeper').thenRefused('MayNotConvene');
  });

  test('can be written from the opening until the minutes are approved', () => {
    note(underWay.slice(0, 1)).thenRefused('SessionNotOpen');
    note([...underWay.slice(0, 1), closed('s', { reason: 'NeverOpened' })]).thenRefused('NoSuchSession');
    note([...underWay, ended]).then(noted('Oren brings it.'));
    note([...underWay, ended, approved()]).thenRefused('MinutesAreApproved');
  });

  test('reaches its item by id, even if a colleague has just moved that or taken it off the agenda', () => {
    for (const agenda of [[{ words: 'Bread', id: 'bread' }, SOUP], []])
      minutesAfter([...underWay, revised(...agenda)])
        .when('NoteItem', { session: 's', itemId: 'soup', note: 'Hot' }, { actor: NOOR })
        .then(noted('Hot'));
  });

  test('that 1.0 stored belongs to the item as it stood then, however the agenda changed', () => {
    const on = (item: AgendaItem, note: string): MinutesEvent => ({
      type: 'ItemNoted',
      data: { ...BY_NOOR, item, note },
    });
    const typo = { words: 'Cash reprot' };
    const first = { proposal: 'p', textRevision: 1 };
    const second = { proposal: 'p', textRevision: 2 };
    const history = [
      convened('s', NOON, { agenda: [first, typo] }),
      opened('s'),
      on(first, 'Too dear.'),
      on(typo, '200 euros are missing.'),
      revised(second, { words: 'Cash report' }),
      on(second, 'Better.'),
    ];
    expect(itemsInMinutes(textOf(tablesOf(history), 's'))).toMatchObject([
      { ...second, note: { text: 'Better.' }, earlierNotes: [{ text: 'Too dear.' }] },
      { words: 'Cash report' },
      { ...typo, isTakenOff: true, note: { text: '200 euros are missing.' } },
    ]);
  });

  test('replaces the earlier one, also one that an earlier version wrote to the stream of sessions', async () => {
    const log = await logOf(...[...underWay, noted('Nobody does.')].map((event) => [SESSIONS_STREAM, event] as const), [
      minutesStream('s'),
      noted('Oren brings it.'),
    ]);
    const notesAt = (position: number) =>
      minutesInquiry.answer(readLogAsOf(log, catalogue, position), { sessions: ['s'] })[0]?.text.items;
    expect(notesAt(4)).toMatchObject([{ ...SOUP, note: { text: 'Nobody does.' } }]);
    expect(notesAt(5)).toMatchObject([{ ...SOUP, note: { text: 'Oren brings it.' } }]);
    await log.shutdown();
  });
});

describe('an agreement', () => {
  const record = (history: History, how: object = {}, more: object = {}) =>
    minutesAfter(history, 'steward', more).when(
      'RecordAgreement',
      { session: 's', text: 'Lentils', ...how },
      { actor: NOOR },
    );
  const correct = (history: History, how: object = {}, more: object = {}) =>
    minutesAfter(history, 'steward', more).when(
      'CorrectAgreement',
      { session: 's', agreement: 'a', text: 'Lentils', ...how },
      { actor: NOOR },
    );
  const strike = (history: History) =>
    minutesAfter(history).when('StrikeAgreement', { session: 's', agreement: 'a' }, { actor: NOOR });
  const tick = (history: History, actor: string, role: Role = 'member', done = true) =>
    minutesAfter(history, role).when('TickAgreement', { session: 's', agreement: 'a', done }, { actor });
  const task = [...underWay, agreed('a', { who: ZARA })];

  test('is recorded under an item or under none, with who does it and by when if that was said', () => {
    record(underWay).then(agreed(NEW));
    record(underWay, { item: 1, who: ZARA, due: '2026-07-01' }).then(
      agreed(NEW, { item: SOUP, who: ZARA, due: '2026-07-01' }),
    );
    record(underWay, { due: '2026-06-13' }).thenRefused('DueBeforeSession');
    record(underWay, { item: 2 }).thenRefused('NoSuchItem');
    record(underWay, { who: ZARA }, { isMemberNamed: false }).thenRefused('DoerIsNoMember');
    record([...underWay, ...Array.from({ length: 100 }, (_, n) => agreed(`${n}`))]).thenRefused('TooManyAgreements');
  });

  test('keeps its item in the minutes if that is taken off the agenda', () => {
    const itemsAfter = (...history: History) => itemsInMinutes(textOf(tablesOf([...underWay, ...history]), 's'));
    expect(itemsAfter(agreed('a', { item: SOUP }), revised())).toMatchObject([{ ...SOUP, isTakenOff: true }]);
    expect(itemsAfter(agreed('a'), revised())).toEqual([]);
  });

  test('can be corrected or struck out until the minutes are approved', () => {
    correct([...task, ended], { text: 'Beans' }).then(corrected({ text: 'Beans' }));
    correct(task, { who: ZARA }).thenRefused('AgreementUnchanged');
    correct([...task, struck]).thenRefused('NoSuchAgreement');
    correct([...task, ended, approved()]).thenRefused('MinutesAreApproved');
    strike([...task, ended]).then(struck);
    strike([...task, ended, approved()]).thenRefused('MinutesAreApproved');
  });

  test('can keep, in a correction, a member who has since left', () => {
    correct(task, { text: 'Beans', who: ZARA }, { isMemberNamed: false }).then(corrected({ text: 'Beans', who: ZARA }));
  });

  test('leaves every change in the minutes’ history, and every addition after the session', () => {
    const history = [
      ...underWay,
      noted('Hot'),
      agreed('a'),
      noted('Cold'),
      ended,
      corrected({ text: 'Beans' }),
      struck,
    ];
    const rows = textOf(tablesOf([...history, agreed('b')]), 's').changes;
    expect(rows.map(({ before, after, isLate }) => [before?.text, after?.text, isLate])).toEqual([
      ['Hot', 'Cold', false],
      ['Lentils', 'Beans', true],
      ['Beans', undefined, true],
      [undefined, 'Lentils', true],
    ]);
  });

  test('is marked as a late change if nobody has closed the session for hours, unless it has an announced end', () => {
    const isLateIn = (endsAt: string, hours: number) => {
      const change = at(corrected({ text: 'Beans' }), { time: msOf(after(NOON, { hours })) });
      const history = [convened('s', NOON, { endsAt }), opened('s'), agreed('a'), change];
      return textOf(tablesOf(history), 's').changes[0]?.isLate;
    };
    const unannounced = after(NOON, { hours: 12 });
    const announced = after(NOON, { hours: 8 });
    expect([isLateIn(unannounced, 3), isLateIn(unannounced, 7), isLateIn(announced, 7)]).toEqual([false, true, false]);
  });

  test('is ticked by the member who does it or by a steward, also after approval, and a tick can be taken back', () => {
    tick([...task, ended, approved()], ZARA).then(ticked(ZARA));
    tick(task, NOOR, 'steward').then(ticked(NOOR));
    tick(task, ILMARI).thenRefused('NotYoursToTick');
    tick([...task, ticked(NOOR)], ZARA).thenNothing();
    tick([...task, ticked(NOOR)], ZARA, 'member', false).then(ticked(ZARA, false));
    tick([...underWay, agreed('a')], NOOR, 'steward').thenRefused('NothingToTick');
  });

  test('is to do again when a correction gives it to another member', () => {
    const stateAfter = (who: string) => tablesOf([...task, ticked(ZARA), corrected({ who })]).agreement.get('a')?.state;
    expect([stateAfter(ZARA), stateAfter(ILMARI)]).toEqual(['done', 'to-do']);
  });

  describe('that replaces another', () => {
    const earlier = [
      convened('before', inDays(-14)),
      opened('before'),
      agreed('old', { session: 'before', who: ZARA }),
    ];
    const replaces = { session: 'before', agreement: 'old' };
    const replacing = [...earlier, ...underWay, agreed('a', { replaces: 'old' }), ended];

    test('must come from a later session', () => {
      record([...earlier, ...underWay], { replaces }).then(agreed(NEW, { replaces: 'old' }));
      record([...underWay, agreed('old')], { replaces }).thenRefused('NotAnEarlierAgreement');
      record(underWay, { replaces }).thenRefused('NotAnEarlierAgreement');
    });

    test('does so only once its minutes are approved', () => {
      expect(tablesOf(replacing).agreement.get('old')).toMatchObject({ state: 'to-do', replacedBy: null });
      expect(tablesOf([...replacing, approved()]).agreement.get('old')).toMatchObject({
        state: 'replaced',
        replacedBy: 'a',
      });
    });

    test('stands alone if the other was struck out meanwhile', () => {
      const gone: MinutesEvent = { type: 'AgreementStruck', data: { session: 'before', by: NOOR, agreement: 'old' } };
      expect([...tablesOf([...replacing, gone, approved()]).agreement.scan()]).toMatchObject([{ key: 'a' }]);
    });
  });
});

describe('minutes', () => {
  const written = [...underWay, noted('Hot'), agreed('a', { who: ZARA }), ended];
  const approve = (history: History, { actor = ZARA, revision = 2, ...later }: Record<string, unknown> = {}) =>
    minutesAfter(history, 'member', {
      later: { kind: 'ordinary', beginsAt: NOON, canApprove: true, isPresent: true, ...later },
    }).when(
      'ApproveMinutes',
      { session: 's', approvedIn: 'later', revision: Number(revision) },
      { actor: String(actor) },
    );

  test('are approved once, on the word of a member who is at a later session', () => {
    approve(written).then(approved());
    approve([...written, approved()]).thenRefused('MinutesAreApproved');
    approve(written, { isPresent: false }).thenRefused('NotAtSession');
  });

  test('are not approved while they are open, by an earlier session, by one that nobody opened, or in an emergency', () => {
    approve(written.slice(0, -1)).thenRefused('NotALaterSession');
    approve(written, { beginsAt: inDays(-8) }).thenRefused('NotALaterSession');
    approve(written, { canApprove: false }).thenRefused('NotALaterSession');
    approve(written, { kind: 'emergency' }).thenRefused('NotALaterSession');
  });

  test.each([
    [3, ['too-few']],
    [4, []],
  ] as const)('that a council approved in edition %i, with two ticked as present, lack %j', (edition, lacks) => {
    const ticks = [ZARA, NOOR].map(
      (person) => ({ type: 'MarkedPresent', data: { session: 'later', person, by: NOOR } }) as const,
    );
    const approval = {
      type: 'MinutesApproved',
      data: { session: 's', by: ZARA, approvedIn: 'later', edition },
    } as const;
    const later = [convened('later', inDays(1), { council: true }), ...ticks, approval];
    expect(tablesAfter(sessionsView, recorded([...written, ...later])).minutes.get('s')?.approvalLacks).toEqual(lacks);
  });

  test('are not confirmed by anybody who wrote in them, though ticking is no writing', () => {
    approve(written, { actor: NOOR }).thenRefused('WroteTheMinutes');
    approve([...written, noted('Cold', ZARA)], { revision: 3 }).thenRefused('WroteTheMinutes');
    approve([...written, ticked(ZARA)]).then(approved());
  });

  test('count rewording or removing an item that has an outcome as writing, but not moving it', () => {
    const minutesOn = (...agenda: AgendaItem[]) =>
      tablesOf([...underWay, noted('Hot'), revised(...agenda)]).minutes.get('s');
    for (const agenda of [[{ ...SOUP, words: 'Stew' }], []])
      expect(minutesOn(...agenda)).toMatchObject({ revision: 2, writers: [NOOR, ILMARI] });
    expect(minutesOn({ words: 'Bread', id: 'bread' }, SOUP)).toMatchObject({ revision: 1, writers: [NOOR] });
  });

  test('are approved only as the member saw them', () => {
    approve([...written, struck]).thenRefused('MinutesChanged');
  });

  test('are put before each later session until one approves them', () => {
    const offered = (history: History, session: string) => {
      const tables = tablesOf([convened('last', inDays(7)), ...history]);
      return minutesBefore(tables, tables.session.require(session), undefined).map(({ row }) => row.key);
    };
    expect([offered(written, 's'), offered(written, 'later'), offered(written, 'last')]).toEqual([[], ['s'], ['s']]);
    expect(['later', 'last'].map((session) => offered([...written, approved()], session))).toEqual([['s'], []]);
  });
});

describe('a past session', () => {
  const enter = (heldOn: string, role?: Role) =>
    minutesAfter([], role).when(
      'EnterPastSession',
      { heldOn, title: 'First', agreements: [{ text: 'Lentils' }] },
      { actor: NOOR },
    );
  const entered: [MinutesEvent, MinutesEvent] = [
    {
      type: 'PastSessionEntered',
      data: { session: NEW, by: NOOR, title: 'First', heldOn: '1968-05-03', beginsAt: '1968-05-03T00:00:00.000Z' },
    },
    agreed(derivedId(COMMAND, 'agreement 0'), { session: NEW, withSession: true }),
  ];

  test('is entered by a steward with its agreements, even from before the founding', () => {
    enter('1968-05-03').then(...entered);
    enter('1968-05-03', 'member').thenRefused('MayNotConvene');
    enter('2026-06-22').thenRefused('NotInThePast');
  });

  test('does not hide last week’s minutes from the next session, however many are entered', () => {
    const [{ type, data }] = entered;
    const many = Array.from({ length: 30 }, (_, n) => ({ type, data: { ...data, session: `${n}` } }) as MinutesEvent);
    const tables = tablesOf([...underWay, ended, ...many]);
    expect(minutesBefore(tables, tables.session.require('later'), undefined)[0]?.row.key).toBe('s');
  });

  test('is marked with when it was entered, has no attendance, and waits for approval without a correction', () => {
    const { session, minutes, attendance, change } = tablesOf(entered);
    expect(session.get(NEW)).toMatchObject({ state: 'closed', enteredAt: NOON, closedAt: null });
    expect(minutes.get(NEW)).toMatchObject({ state: 'unapproved', writers: [NOOR] });
    expect([attendance.get(NEW), [...change.scan()]]).toEqual([undefined, []]);
  });
});

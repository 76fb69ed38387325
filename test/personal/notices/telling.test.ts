// What is owed to be told, and when it is owed no more; who confirms an address; and what letters say.
import { describe, expect, test } from '@jest/globals';
import {
  communityView,
  deriveContactCode,
  contactDecider,
  BINDING_NOTICES,
  pickNoticeLanguage,
  noticeLocaleOf,
  OPTIONAL_NOTICES,
  unwantedNoticesOf,
  type ContactEvent,
  type MembershipEvent,
} from '#community';
import { after, derivedId, SimulatedClock, type Event } from '#kernel';
import { LANGUAGES } from '#messages';
import type { Tables, View } from '#runtime';
import { casesView } from '#history/cases';
import { materialCustodyView } from '#custody';
import { disputesView } from '#governance/disputes/dispute.view.ts';
import type { Certificate } from '#governance/proposal-state/certificate.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import {
  addressNotice,
  ENDINGS,
  verifyUnsubscribeToken,
  letterIdOf,
  parseLetterId,
  NoticeMailer,
  unsubscribeTokenOf,
  noticeRecordDecider,
  bounceDecider,
  noticesProcess,
  composeNoticeEmail,
  type NoticeEvent,
  type NoticeKind,
  type PendingNotice,
  type NoticeTables,
} from '#personal/notices';
import {
  admitted,
  admittedBy,
  cast,
  certified,
  CLOSES,
  drafted,
  frozen,
  ILMARI,
  inForce,
  NOOR,
  opened,
  OPENS,
  P,
  pollsClosed,
  sealed,
  STRANGER,
  submitted,
  text,
  votingClosed,
  ZARA,
} from '../../governance/village.ts';
import { at, COMMAND, given, NOON, recorded, type Past } from '../../support/given.ts';
import { tablesAfter } from '../../support/memory-tables.ts';
import { alertsView } from '#personal/alerts';

const CONTACT = derivedId(COMMAND);
const KEY = new Uint8Array(32).fill(3);
const context = { codeOf: (id: string) => deriveContactCode(KEY, id) };
const entered = (contact = CONTACT): ContactEvent => ({
  type: 'ContactEntered',
  data: { person: NOOR, contact, address: 'sealed', until: after(NOON, { days: 7 }) },
});
const confirmed: ContactEvent = { type: 'ContactConfirmed', data: { person: NOOR, contact: CONTACT } };

test('somebody who unsubscribed before there were reminders of loans gets none, but can ask for them', () => {
  const choice = { person: NOOR, off: ['offer-lapses'] } as const;
  expect(unwantedNoticesOf(choice)).toEqual(['offer-lapses', 'loan-due']);
  expect(unwantedNoticesOf({ ...choice, off: ['result'] })).toEqual(['result']);
  given(contactDecider, [], context)
    .when('ChooseNotices', { off: choice.off }, { actor: NOOR, now: NOON })
    .then({ type: 'NoticesChosen', data: { ...choice, coversLoans: true } });
  expect(unwantedNoticesOf({ ...choice, coversLoans: true })).toEqual(['offer-lapses']);
});

describe('an address', () => {
  const enter = (past: readonly ContactEvent[], now = NOON) =>
    given(contactDecider, past, context).when('EnterContact', { address: 'sealed' }, { actor: NOOR, now });
  const confirm = (past: readonly ContactEvent[], code: string, now = NOON) =>
    given(contactDecider, past, context).when('ConfirmContact', { code }, { actor: NOOR, now });

  test('is confirmed with its own code, in time, in upper or lower case', () => {
    enter([]).then(entered());
    confirm([entered()], deriveContactCode(KEY, CONTACT).toUpperCase()).then(confirmed);
    confirm([entered()], deriveContactCode(KEY, P)).thenRefused('WrongCode');
    confirm([entered()], deriveContactCode(KEY, CONTACT), after(NOON, { days: 7 })).thenRefused('NothingToConfirm');
    confirm([entered(), entered(P)], deriveContactCode(KEY, CONTACT)).thenRefused('WrongCode');
    confirm([entered(), confirmed], deriveContactCode(KEY, CONTACT)).thenRefused('NothingToConfirm');
  });

  test('can be entered at most five times a day', () => {
    const five = Array.from({ length: 5 }, () => entered());
    enter(five).thenRefused('TooManyAddresses', { again: after(NOON, { days: 1 }) });
    enter(five, after(NOON, { days: 1 })).then({
      ...entered(),
      data: { ...entered().data, until: after(NOON, { days: 8 }) },
    } as ContactEvent);
  });

  test('is dropped once a letter bounces, if it is still in use', () => {
    const letter = {
      notice: 'n',
      kind: 'token',
      subject: 's',
      person: NOOR,
      contact: CONTACT,
      cause: '5.1.1',
    } as const;
    const report = (past: readonly NoticeEvent[], inUse = CONTACT) =>
      given(bounceDecider, past, { contact: { inUse, off: [], entered: [] } }).when(
        'RecordReturn',
        { ...letter, isGone: true },
        { actor: 'operator' },
      );
    const failed: NoticeEvent = { type: 'NoticeFailed', data: letter };
    report([]).then(failed);
    report([failed]).thenRefused('ReturnedBefore');
    report([], P).thenRefused('ReturnedBefore');
  });
});

describe('scheduled notices', () => {
  const owed = (...events: readonly Event[]) => given(noticesProcess, events as never);

  test('for a vote cover its opening and its end, until the polls close', () => {
    owed(opened).thenOwed(`vote-closes.${P}`, `vote-opens.${P}`);
    owed(opened, pollsClosed).thenOwed();
    const extended = {
      type: 'VotingExtended',
      data: { proposal: P, reason: 'LateSwing', pollsClosedAt: 9, closesAt: CLOSES },
    };
    owed(opened, pollsClosed, extended).thenOwed(`vote-closes.${P}`, `vote-opens.${P}`);
    owed(frozen()).thenOwed(`freeze.${P}`);
    owed(frozen(), opened).thenOwed(`vote-closes.${P}`, `vote-opens.${P}`);
  });

  test('for an alarm that is passed on outlast the letters about the first alarm', () => {
    const data = { incident: 'i', kind: 'leak', by: ZARA, contacts: [] };
    owed(
      { type: 'IncidentOpened', data },
      { type: 'AlarmJoined', data: { ...data, contacts: [NOOR], repeats: false, passedOn: true } },
      { type: 'NoticesSent', data: { notice: 'alarm.i.leak', rest: [] } },
    ).thenOwed('alarm.i.leak.2');
  });

  test('for a certificate cover the result, until the vote is annulled', () => {
    owed(opened, pollsClosed, certified(3, 4, 'NotApproved')).thenOwed(`result.${P}`);
    owed(certified(3, 4, 'NotApproved'), {
      type: 'ProposalAnnulled',
      data: { proposal: P, dispute: 'd', reason: 'Irregularity' },
    }).thenOwed();
  });

  test('for a distant deadline are due some time before it, and for a short period in its last quarter', () => {
    const offer = (expiresAt: string) => ({
      type: 'CustodyOffered',
      data: { transfer: 't', lot: 'l', material: 'm', from: 'a', owner: 'a', to: 'b', passes: 'custody', expiresAt },
    });
    const body = (since: string) => ({
      command: 'Tell',
      body: { notice: 'offer-lapses.t', owed: { kind: 'offer-lapses', subject: 't', since } },
    });
    const weeks = after(NOON, { days: 13 });
    const hours = after(NOON, { hours: 6 });
    owed(offer(after(NOON, { days: 14 }))).thenRuns('offer-lapses.t', body(weeks), weeks);
    owed(offer(after(NOON, { hours: 8 }))).thenRuns('offer-lapses.t', body(hours), hours);
    owed(offer(weeks), { type: 'OfferWithdrawn', data: { transfer: 't' } }).thenOwed();
  });

  test('for a token are sent only if its owner wants them', () => {
    const minted = { person: NOOR, tokenId: 'k', expiresAt: CLOSES, by: 'operator' };
    owed({ type: 'TokenMinted', data: minted }).thenOwed();
    owed({ type: 'TokenMinted', data: { ...minted, told: true } }).thenOwed('token.k');
  });

  test('for an ended membership go once to the people who had delegated to that member', () => {
    const listed = (to: string, next: object = {}) => ({
      type: 'UndertakingsListed',
      data: {
        person: NOOR,
        endedAt: 7,
        left: true,
        proposals: [],
        delegations: [{ person: ILMARI, scope: 'all', to, keeps: true }],
        ...next,
      },
    });
    owed(listed(NOOR, { next: 'more' })).thenOwed();
    owed(listed(NOOR, { next: 'more' }), listed(NOOR)).thenOwed(`delegate-gone.${NOOR}`);
    owed(listed(STRANGER)).thenOwed();
  });

  test('for an objection to somebody’s vote go to the person concerned', () => {
    const made = (says: string, by: string) => ({
      type: 'ObjectionMade',
      data: { proposal: P, objection: 'o', by, person: NOOR, says, grounds: 'sealed' },
    });
    owed(made('not-entitled', ZARA)).thenOwed(`objection.${P}.${NOOR}`);
    owed(made('missing', ZARA)).thenOwed();
    owed(made('not-entitled', NOOR)).thenOwed();
  });

  test('resume under the same name where they stopped, and deferred letters get a name of their own', () => {
    const rest = { kind: 'vote-opens', subject: P, since: NOON } as const;
    const sent = (more: readonly object[]) =>
      at(
        {
          type: 'NoticesSent',
          data: {
            notice: `vote-opens.${P}`,
            kind: 'vote-opens',
            subject: P,
            sent: 250,
            failed: 0,
            by: 'smtp',
            rest: more,
          },
        },
        { position: 9 },
      );
    owed(
      opened,
      sent([
        { notice: `vote-opens.${P}`, owed: { ...rest, after: 'c' } },
        { notice: 'later', due: CLOSES, owed: { ...rest, persons: [NOOR], tries: 1 } },
      ]),
    ).thenOwed('later', `vote-closes.${P}`, `vote-opens.${P}`);
    owed(opened, sent([])).thenOwed(`vote-closes.${P}`);
  });
});

describe('a notice', () => {
  const invoting = [drafted(), submitted, admittedBy(), at(frozen(), { position: 6 }), sealed(), opened];
  const tables = (...events: readonly Past<Event>[]) =>
    ({
      community: tablesAfter(communityView, recorded<Event>([...inForce, admitted(ILMARI), admitted(NOOR)])),
      governance: tablesAfter(protocolStatusView, recorded<Event>(events)),
      custody: tablesAfter(materialCustodyView, []),
      disputes: tablesAfter(disputesView, recorded<Event>(events)),
      cases: tablesAfter(casesView, recorded<Event>(events)),
    }) as unknown as NoticeTables;
  const vote = (kind: NoticeKind, since: string, now: string, ...more: readonly Past<Event>[]) =>
    addressNotice({ kind, subject: P, since }, tables(...invoting, ...more), now);

  test('of a vote goes to people who can still vote and have not, even after an outage that lasts until its last day', () => {
    expect(vote('vote-opens', OPENS, OPENS)?.concerns?.(NOOR)).toBe(true);
    expect(vote('vote-opens', OPENS, OPENS)?.concerns?.(STRANGER)).toBe(false);
    expect(vote('vote-opens', OPENS, OPENS, cast(NOOR, 'yes'))?.concerns?.(NOOR)).toBe(false);
    expect(vote('vote-opens', OPENS, after(OPENS, { days: 2 }))).toBeDefined();
    expect(vote('vote-opens', OPENS, after(OPENS, { days: 6, hours: 1 }))).toBeDefined();
    expect(vote('vote-opens', OPENS, CLOSES)).toBeUndefined();
    expect(vote('vote-closes', after(OPENS, { days: 6 }), after(OPENS, { days: 6, hours: 1 }))).toBeDefined();
    expect(vote('vote-closes', after(OPENS, { days: 6 }), CLOSES)).toBeUndefined();
    expect(
      vote('vote-closes', after(OPENS, { days: 6 }), after(OPENS, { days: 6, hours: 1 }), pollsClosed),
    ).toBeUndefined();
  });

  test('of a result goes to everybody on the roll, whether or not they voted, and gives any deadline for disputes', () => {
    const until = after(CLOSES, { days: 2 });
    const result = (now: string, rule: object) => {
      const freeze = {
        ...frozen(),
        data: { ...frozen().data, aftermath: { contest: { days: 2 }, ...rule } },
      } as ProposalEvent;
      const counted = [
        cast(NOOR, 'no'),
        pollsClosed,
        votingClosed(9),
        certified(3, 4, 'NotApproved'),
        { type: 'ProposalContestable', data: { proposal: P, until, outcome: 'NotApproved' } },
      ];
      return addressNotice(
        { kind: 'result', subject: P, since: CLOSES },
        tables(...invoting.with(3, at(freeze, { position: 6 })), ...counted),
        now,
      );
    };
    const disputes = { disputes: { arbiters: 3, ruling: { days: 5 } } };
    const told = result(CLOSES, disputes);
    expect(told?.facts).toMatchObject({ title: text.title, at: until, certificate: { outcome: 'NotApproved' } });
    expect([ILMARI, NOOR, STRANGER].map((person) => told?.concerns?.(person))).toEqual([true, true, false]);
    for (const over of [result(until, disputes), result(CLOSES, {})]) expect(over?.facts.at).toBeUndefined();
    expect(vote('result', CLOSES, CLOSES)).toBeUndefined();
  });

  const resolution = { kind: 'resolution' } as const;
  const auditor = { kind: 'grant-role', role: 'auditor', person: NOOR } as const;
  test.each([
    ['an option by its title', 'A\nbaler', resolution, 'A baler'],
    ['a candidate by name', 'Somebody becomes an auditor', auditor, 'Noor'],
    ['a candidate by the title that the proposer wrote', 'Our treasurer', auditor, 'Our treasurer'],
  ])('of a result names %s', (_, title, measure, said) => {
    const other = measure.kind === 'grant-role' ? { ...measure, person: ZARA } : measure;
    const options = [
      { option: 'option-1', title: 'Another', prose: 'No.', measure: other },
      { option: 'option-2', title, prose: 'Yes.', measure },
    ];
    const choice = { kind: 'choose-one', method: 'approval', tie: 'status-quo', options } as const;
    const election = { method: 'approval', options: ['option-1', 'option-2'], approvals: [1, 6], elected: 'option-2' };
    const result = certified(6, 1, 'passed');
    const past = [
      ...invoting.with(0, drafted(ILMARI, 1, { ...text, measure: choice })),
      pollsClosed,
      votingClosed(9),
      { ...result, data: { ...result.data, ballots: 7, election } },
    ];
    const nameOf = (person: string) => (person === NOOR ? 'Noor' : 'Zara');
    const told = addressNotice({ kind: 'result', subject: P, since: CLOSES }, { ...tables(...past), nameOf }, CLOSES);
    const email = told && composeNoticeEmail('result', told.facts, 'en', { timeZone: 'UTC', url: '' });
    expect(email?.text).toContain(`elected: ${said})`);
  });

  test('is dropped when it is a week late, unless somebody’s rights depend on it', () => {
    const late = after(NOON, { days: 8 });
    const of = (kind: NoticeKind) =>
      addressNotice(
        { kind, subject: 's', since: NOON, persons: [NOOR], facts: { proposal: P, role: 'keeper' } },
        tables(...invoting),
        late,
      );
    expect(of('appointment')).toBeUndefined();
    expect(of('arbiter')).toMatchObject({ persons: [NOOR], facts: { title: text.title } });
  });

  test('of a dispute reaches the people whom it names', () => {
    const { owed } = given(noticesProcess, {
      type: 'DisputeOpened',
      data: { proposal: P, dispute: 'd', by: ZARA, named: [NOOR] },
    } as Event).thenOwed('hearing.d');
    const notice = addressNotice(owed.get('hearing.d')?.data as PendingNotice, tables(...invoting), NOON);
    expect(notice?.persons).toContain(NOOR);
  });

  test('reaches a replacement arbiter, and is not repeated to anybody else', () => {
    const { owed } = given(noticesProcess, {
      type: 'ArbiterReplaced',
      data: { proposal: P, dispute: 'd', before: ZARA, arbiter: NOOR },
    } as Event).thenOwed(`arbiter.d.${NOOR}`);
    expect(
      addressNotice(owed.get(`arbiter.d.${NOOR}`)?.data as PendingNotice, tables(...invoting), NOON),
    ).toMatchObject({
      persons: [NOOR],
      facts: { path: `/proposals/${P}/disputes/d` },
    });
  });

  test('of a session goes to every member who may attend, including one whose suspension can still be overturned', () => {
    const until = after(NOON, { days: 1 });
    const suspended: MembershipEvent = {
      type: 'MemberSuspended',
      data: { person: NOOR, roles: ['member'], by: [ZARA, ILMARI], ground: 'disruption', until, appealUntil: until },
    };
    const called = (person: string, ...events: readonly MembershipEvent[]) => {
      const community = tablesAfter(
        communityView,
        recorded<Event>([
          ...inForce,
          admitted(NOOR),
          { type: 'SuspensionMoved', data: { ...suspended.data, by: ZARA, reasons: 'sealed', lapsesAt: until } },
          ...events,
        ]),
      );
      return addressNotice(
        { kind: 'emergency', subject: 's', since: NOON, facts: { title: 'The gate', at: NOON, until } },
        { community } as unknown as NoticeTables,
        NOON,
      )?.concerns?.(person);
    };
    expect([
      called(NOOR),
      called(NOOR, suspended),
      called(NOOR, suspended, { type: 'SuspensionConfirmed', data: { person: NOOR, because: 'no-appeal' } }),
      called(STRANGER),
    ]).toEqual([true, true, false, false]);
  });

  test('of a dispute goes to the people concerned, but not to the person who opened it', () => {
    const hearing = (by: string) =>
      addressNotice(
        { kind: 'hearing', subject: 'd', since: NOON, facts: { proposal: P, by } },
        tables(...invoting),
        NOON,
      );
    expect(hearing(NOOR)?.persons).toEqual([ILMARI]);
    expect(hearing(ILMARI)?.persons).toEqual([]);
    // Whoever acts for a party is heard for it.
    const appointed = (person: string, until: string) => ({
      type: 'RepresentativeAppointed',
      data: { party: 'ferry', person, scope: ['transfers'], until, invitation: 'i' },
    });
    const community = tablesAfter(
      communityView,
      recorded<Event>([
        { type: 'PartyRegistered', data: { party: 'ferry', kind: 'external', name: 'Ferry' } },
        appointed(STRANGER, CLOSES),
        appointed(ZARA, NOON),
      ]),
    );
    const about = drafted(ILMARI, 1, { ...text, measure: { kind: 'expel-party', party: 'ferry' } });
    const heard = addressNotice(
      { kind: 'hearing', subject: 'd', since: NOON, facts: { proposal: P, by: NOOR } },
      { ...tables(about, ...invoting.slice(1)), community },
      NOON,
    );
    expect(heard?.persons).toEqual([ILMARI, STRANGER]);
  });

  test('of a ruling goes to the people concerned, the person who opened the dispute, and everybody who joined it', () => {
    const claim = { proposal: P, dispute: 'd', affected: 1, reasons: 'sealed', until: CLOSES };
    const disputed = {
      type: 'DisputeOpened',
      data: { ...claim, round: 1, by: NOOR, irregularity: 'miscount', remedy: 'recount', arbiters: 3 },
    };
    const joined = { type: 'DisputeJoined', data: { ...claim, claim: 'c', by: ZARA } };
    const ruling = addressNotice(
      { kind: 'ruling', subject: 'd', since: NOON, facts: { proposal: P } },
      tables(...invoting, disputed, joined),
      NOON,
    );
    expect([ILMARI, NOOR, ZARA, STRANGER].map((person) => ruling?.concerns?.(person))).toEqual([
      true,
      true,
      true,
      false,
    ]);
  });
});

test('records its recipients by name if validity depends on it, and otherwise only their number', () => {
  const body = {
    notice: 'n',
    subject: 's',
    by: 'smtp',
    sent: 1,
    served: [{ person: NOOR, letter: 'l' }],
    failed: [{ person: ILMARI, cause: 'NoAddress' }],
    rest: [],
  } as const;
  const types = (kind: NoticeKind): unknown => {
    const { decision } = given(noticeRecordDecider, []).when('RecordNotice', { ...body, kind });
    return decision.accepted && decision.events.map(({ type }) => type);
  };
  expect(types('arbiter')).toEqual(['NoticeServed', 'NoticeFailed', 'NoticesSent']);
  expect(types('emergency')).toEqual(['NoticeFailed', 'NoticesSent']);
  expect(types('vote-opens')).toEqual(['NoticeFailed', 'NoticesSent']);
});

test('a letter’s id reveals its kind and address, but not its subject', () => {
  const id = letterIdOf({ kind: 'vote-opens', subject: P, since: NOON }, CONTACT);
  expect(parseLetterId(`<${id}@town.example>`)).toEqual({ letter: id, kind: 'vote-opens', contact: CONTACT });
  expect(id).not.toContain(P.slice(-4));
  expect(letterIdOf({ kind: 'vote-opens', subject: P, since: CLOSES }, CONTACT)).not.toBe(id);
  const receipt = unsubscribeTokenOf(KEY, id);
  expect(verifyUnsubscribeToken(KEY, receipt)).toBe(CONTACT);
  expect(verifyUnsubscribeToken(new Uint8Array(32), receipt)).toBeUndefined();
  expect(verifyUnsubscribeToken(KEY, receipt.replace('vote-opens', 'vote-closes'))).toBeUndefined();
  expect(verifyUnsubscribeToken(KEY, 'x')).toBeUndefined();
});

describe('a letter', () => {
  const place = { timeZone: 'Europe/Lisbon', url: 'https://commons.example' };

  test('uses the first preferred language that is available', () => {
    expect(pickNoticeLanguage('de', 'en')).toBe('de');
    expect(pickNoticeLanguage(null, 'de-AT')).toBe('de');
    expect(pickNoticeLanguage(null, 'fi')).toBe('en');
    expect(['en-GB', 'de-AT', 'fi'].map(noticeLocaleOf)).toEqual(['en-GB', 'de-AT', 'en']);
  });

  test.each([...BINDING_NOTICES, ...OPTIONAL_NOTICES, ...ENDINGS, 'confirmation'] as const)(
    'of %s has a one-line subject and a link, and says why it was sent',
    (kind) => {
      for (const language of LANGUAGES) {
        const { subject, text } = composeNoticeEmail(
          kind,
          { title: 'Lamps\r\nBcc: all', at: NOON, path: '/proposals/p' },
          language,
          place,
          { code: '0123456789ab', unsubscribe: 'https://commons.example/unsubscriptions/r' },
        );
        expect(subject).not.toMatch(/[\r\n]/);
        expect(text).not.toMatch(/undefined|null/);
        expect(text).toMatch(kind === 'confirmation' ? /0123456789ab/ : /https:\/\/commons\.example\/proposals\/p\n/);
        expect(text.split('\n-- \n')[1]?.length).toBeGreaterThan(30);
        const isOptional = [...OPTIONAL_NOTICES, ...ENDINGS].some((one) => one === kind);
        expect(text.includes('/unsubscriptions/r')).toBe(isOptional);
        expect(text.includes('/my-page/notices')).toBe(isOptional);
      }
    },
  );

  test('of a result says how the vote went, and mentions disputes only if one is possible', () => {
    const certificate = certified(3, 4, 'NotApproved').data as Certificate;
    const said = (language: 'en' | 'de', when: object) =>
      composeNoticeEmail('result', { title: 'Lamps', path: '/p', certificate, ...when }, language, place).text;
    expect(said('en', { at: NOON })).toMatch(
      /“Lamps” has been counted: not approved \(3 yes, 4 no, 0 abstentions\)\. .* dispute it until Sunday, June 21, 2026/,
    );
    expect(said('de', {})).toMatch(/„Lamps“ ist ausgezählt: abgelehnt \(3 Ja, 4 Nein, 0 Enthaltungen\)\.\n/);
  });

  test('gives times in the community’s time zone', () => {
    expect(
      composeNoticeEmail('vote-opens', { title: 'Lamps', at: '2026-06-21T12:00:00.000Z', path: '/p' }, 'en', place)
        .text,
    ).toMatch(/June 21, 2026 at 1:00.PM \(Europe\/Lisbon\)/);
  });
});

describe('when nobody has an address', () => {
  /** What the postman puts on record, some days after noon. */
  async function posted(kind: NoticeKind, days: number, ...past: readonly Event[]): Promise<object[]> {
    const put: object[] = [];
    const views = {
      read: <T extends Tables>(of: View<T>) =>
        Promise.resolve({ position: 0, tables: tablesAfter(of, recorded(past)) }),
    };
    const postman = new NoticeMailer({
      readAlerts: async () => tablesAfter(alertsView, []),
      executor: {
        commandNamed: (_name: string, body: object) => body,
        execute: ({ command }: { readonly command: object }) =>
          Promise.resolve(put.push(command)).then(() => ({ position: 1 })),
      } as never,
      views: views,
      log: { head: () => ({ position: 0 }) },
      secrets: {} as never,
      mail: { kind: 'file' } as never,
      clock: new SimulatedClock(after(NOON, { days })),
      site: { url: '' },
    });
    const owed: PendingNotice = {
      kind,
      subject: 's',
      since: NOON,
      facts: { title: 'Budget', at: NOON, until: after(NOON, { days: 1 }) },
    };
    await postman.execute({ command: { notice: 'n', owed }, commandId: 'c' });
    return put;
  }

  test('the notice of a cancelled session is dropped once it is of no use', async () => {
    expect(await posted('session-off', 3)).toMatchObject([{ notice: 'n', sent: 0, rest: [] }]);
  });

  test('an ending is dropped after a day, so that an upgrade sends none for the past', async () => {
    const data = { incident: 's', kind: 'leak', by: ZARA, contacts: [NOOR] };
    const past = [
      { type: 'IncidentOpened', data },
      { type: 'IncidentClosed', data: { ...data, outcome: 'closed', cause: 'Rain' } },
    ];
    expect(await posted('incident-closed', 0, ...past)).toEqual([]);
    expect(await posted('incident-closed', 2, ...past)).toMatchObject([{ notice: 'n', sent: 0, rest: [] }]);
  });

  test('a call to an emergency session records how many it did not reach, and a call to an ordinary session waits', async () => {
    const past = [
      admitted(ILMARI),
      admitted(NOOR),
      admitted(ZARA),
      { type: 'MemberLeft', data: { person: NOOR, roles: ['member'] } },
    ];
    expect(await posted('emergency', 0, ...past)).toMatchObject([{ notice: 'n', sent: 0, unaddressed: 2, rest: [] }]);
    expect(await posted('session', 0, ...past)).toEqual([]);
  });
});

// What minutes say about votes in the room, about disputes, and about who came and went.
import { expect, test } from '@jest/globals';
import { buildMinutes, composePaper, createSourceReader, createVoice, lineAsText } from '#governance';
import { logFromEvents } from '#history/case-files/partial-log.ts';
import { disputesStream } from '#governance/disputes/dispute.events.ts';
import { proposalStream } from '#governance/proposal-state/proposal.ts';
import type { Part } from '#governance/sessions/paper/paper.ts';
import { SESSIONS_STREAM } from '#governance/sessions/session.events.ts';
import { msOf, type Event } from '#kernel';
import { catalogue } from '#registry.ts';
import { minutesStream } from '#governance/sessions/minutes/minutes.events.ts';
import { NOON, recorded } from '../../support/given.ts';
import { ILMARI, NOOR, ORDINARY, STRANGER, ZARA } from '../village.ts';
import { closed, convened, opened } from './meetings.ts';

const NAMES: Record<string, string> = { [ZARA]: 'Zara', [ILMARI]: 'Ilmari', [NOOR]: 'Noor' };

const ofMeeting = (event: Event) => ({ ...event, stream: SESSIONS_STREAM });
const begun = (...proposals: string[]) => [
  ofMeeting(convened('s', NOON, { agenda: proposals.map((id) => ({ proposal: id, textRevision: 1, id })) })),
  ofMeeting(opened('s')),
];
const ended = ofMeeting(closed('s'));
const ofProposal = (proposal: string, type: string, data: object = {}) => ({
  type,
  data: { proposal, ...data },
  stream: /^Dispute|^VoteRecounted/.test(type) ? disputesStream(proposal) : proposalStream(proposal),
});
const admitted = (id: string, title: string, measure: object = { kind: 'resolution' }) => [
  ofProposal(id, 'ProposalDrafted', { title, prose: title, measure }),
  ofProposal(id, 'ProposalAdmitted'),
];
const called = (id: string, terms: object = {}) => ofProposal(id, 'ProposalFrozen', { room: 's', ...terms });
const certified = (id: string, outcome: string, counts: object) =>
  ofProposal(id, 'ProposalCertified', { rule: ORDINARY, roll: 8, abstain: 0, outcome, ...counts });
const atMinute = (minute: number, type: string, person: string) => ({
  type,
  data: { session: 's', person },
  time: msOf(NOON) + minute * 60_000,
});

/** Returns a function that gives the headings and lines of one part, without their day. */
function readMinutes(events: readonly Event[], isMember = true) {
  const minutes = buildMinutes(createSourceReader(logFromEvents(catalogue, recorded(events)))('s'), 's');
  const nameOf = (person: string) => (isMember ? NAMES[person] : undefined);
  const voice = createVoice({ language: 'en', timeZone: 'UTC', isMember, nameOf, statementOf: () => undefined });
  const { parts } = composePaper(voice, minutes!);
  return (kind: Part['kind']): string[] =>
    (parts.find((part) => part.kind === kind)?.passages ?? [])
      .flatMap(({ title, lines }) => [title ?? [], lines.map(lineAsText)].flat())
      .map((line) => line.replace(/^\d+ \w+ \d+, /, ''));
}

function election(people: readonly string[], more: object = {}) {
  const title = 'A member becomes a steward';
  const options = people.map((person, index) => ({
    option: `c${index}`,
    title,
    prose: title,
    measure: { kind: 'grant-role', person, role: 'steward' },
  }));
  return { kind: 'choose-one', method: 'approval', tie: 'status-quo', options, ...more };
}

const BOARD = [
  ...admitted('first', 'The board', election([ZARA, ILMARI, NOOR], { seats: 2 })),
  ...begun('first'),
  called('first', { privacy: 'secret' }),
  certified('first', 'passed', {
    ballots: 7,
    election: {
      method: 'approval',
      options: ['c0', 'c1', 'c2'],
      approvals: [6, 4, 4],
      tied: ['c1', 'c2'],
      elected: 'c0',
      winners: ['c0'],
    },
  }),
  ...admitted(
    'second',
    'Second round: The board',
    election([ILMARI, NOOR], { runoff: { of: 'first', elected: [ZARA] } }),
  ),
  called('second', { privacy: 'secret' }),
  ended,
  certified('second', 'passed', {
    ballots: 7,
    election: { method: 'approval', options: ['c0', 'c1'], approvals: [1, 6], elected: 'c1' },
  }),
];

test('a second round stands under the first, even if it ends after the meeting', () => {
  const read = readMinutes(BOARD);
  expect(read('agenda').filter((line) => !/Quorum|Vote called/.test(line))).toEqual([
    'The board',
    'Decided: The board',
    'Elected: Zara.',
    'The members voted on 21 June 2026: 7 ballots, 0 abstentions.',
    'Decided: Second round: The board',
    'Elected: Noor.',
    'The members voted on 21 June 2026: 7 ballots, 0 abstentions.',
  ]);
  expect(read('besides')).toEqual([]);
});

test('the annex has each candidate’s votes, and gives visitors no names', () => {
  expect(readMinutes(BOARD)('annex').slice(0, 6)).toEqual([
    'The board',
    'The ballots were secret. No vote was delegated.',
    'Zara: 6 votes. Elected.',
    'Ilmari: 4 votes.',
    'Noor: 4 votes.',
    'Tied: Ilmari, Noor.',
  ]);
  expect(readMinutes(BOARD, false)('annex')).toContain('Candidate 1: 6 votes. Elected.');
});

test('a ranked option is compared with each of the others', () => {
  const pairwise = [
    [0, 4, 6],
    [3, 0, 5],
    [1, 2, 0],
  ];
  const count = { method: 'ranked', options: ['c0', 'c1', 'status-quo'], pairwise, elected: 'c0' };
  const read = readMinutes([
    ...admitted('p', 'The chair', election([ZARA, NOOR], { method: 'ranked' })),
    ...begun('p'),
    called('p'),
    certified('p', 'passed', { ballots: 7, election: count, delegation: { carried: 2 } }),
  ]);
  expect(read('annex').slice(1, 4)).toEqual([
    'The ballots were open. 2 of the votes were delegated.',
    'Zara: 4 to 3 against Noor; 6 to 1 against no change. Elected.',
    'Noor: 3 to 4 against Zara; 5 to 2 against no change.',
  ]);
});

const rule = { ...ORDINARY, ofAllMembers: true };
const MOTION = [
  ...admitted('p', 'We buy a kettle'),
  ...begun('p'),
  called('p'),
  certified('p', 'NoMajorityOfAll', { yes: 4, no: 1, rule }),
  ofProposal('p', 'ProposalReturned', { reason: 'NotDecided' }),
  called('p'),
  certified('p', 'passed', { yes: 5, no: 1, rule }),
  ended,
];

test('a motion that is all title is printed with every vote on it, and only the last is a decision', () => {
  const read = readMinutes(MOTION);
  expect(read('agenda').filter((line) => line.includes('kettle'))).toEqual([
    'We buy a kettle',
    'Put to the vote: We buy a kettle',
    'Decided: We buy a kettle',
  ]);
  expect(read('agenda').join(' ')).toMatch(
    /lacked the majority of all members.*Back in discussion.*Decided:.*5 yes, 1 no/,
  );
  expect(read('annex').filter((line) => line.includes('the majority of all members: 5 of 8.'))).toHaveLength(2);
});

test('disputes stand under Since then, and visitors read only how they ended', () => {
  const disputed = [
    ...MOTION,
    ofProposal('p', 'DisputeOpened', { by: ZARA }),
    ofProposal('p', 'DisputeRuled', { finding: 'rejected' }),
  ];
  const ruling = '12:00 – The judges rejected the complaint.';
  expect(readMinutes(disputed)('since')).toEqual(['We buy a kettle', '12:00 – The vote was disputed.', ruling]);
  expect(readMinutes(disputed, false)('since')).toEqual(['We buy a kettle', ruling]);
});

test('members read who came late and who left early, but not of a tick that was taken back', () => {
  const events = [
    ...begun(),
    atMinute(2, 'CheckedIn', NOOR),
    atMinute(20, 'CheckedIn', ZARA),
    atMinute(21, 'MarkedPresent', ILMARI),
    atMinute(22, 'MarkedAbsent', ILMARI),
    atMinute(50, 'CheckedOut', NOOR),
  ];
  expect(readMinutes(events)('annex').slice(1)).toEqual(['12:20 – Present from then on: Zara.', '12:50 – Left: Noor.']);
  expect(readMinutes(events, false)('annex')).toEqual([]);
});

test('an erased person’s lines stay, and only changes to names in the minutes are listed', () => {
  const events = [
    ...begun(),
    atMinute(0, 'CheckedIn', STRANGER),
    ofMeeting(closed('s', { by: STRANGER })),
    ...[NOOR, ZARA].map((person) => ({ type: 'NameCorrected', data: { person } })),
    { type: 'PersonErased', data: { person: STRANGER } },
  ];
  const read = readMinutes(events);
  expect(read('course')).toContain('Closed by a member.');
  expect(read('present')).toEqual(['1 member was present: a member.']);
  expect(read('since').slice(1)).toEqual([
    '12:00 – A name was changed. It now reads: Noor.',
    '12:00 – A name was erased.',
  ]);
  expect(readMinutes(events, false)('since')).toEqual([]);
});

const approved = (more: object) => ({
  type: 'MinutesApproved',
  data: { session: 's', by: NOOR, approvedIn: 'next', ...more },
  stream: minutesStream('s'),
});
const ROOF = [
  ...admitted('roof', 'We spend 5000'),
  ...begun('roof'),
  ofProposal('roof', 'ProposalRevised', {
    title: 'We spend 500',
    prose: 'We spend 500',
    measure: { kind: 'resolution' },
  }),
  called('roof'),
  certified('roof', 'NoQuorum', {
    yes: 1,
    no: 0,
    paper: { marked: 6, invalid: 0, differences: [{ marked: 6, papers: 0 }] },
  }),
  ended,
  ofProposal('roof', 'ProposalRevised', {
    title: 'We spend 50',
    prose: 'We spend 50',
    measure: { kind: 'resolution' },
  }),
  ofMeeting(convened('next', NOON)),
];

test.each([
  ['are not approved', []],
  ['are approved today', [approved({ edition: 2 })]],
])('minutes that %s head an item as it was voted on, and say that papers went uncounted', (_, later) => {
  const agenda = readMinutes([...ROOF, ...later])('agenda');
  expect(agenda[0]).toBe('We spend 500');
  expect(agenda.join()).toContain('too few of the ballots could be counted');
});

test('minutes that were approved before 1.4 keep their words', () => {
  const agenda = readMinutes([...ROOF, approved({})])('agenda');
  expect(agenda[0]).toBe('We spend 5000');
  expect(agenda.join()).toContain('too few took part');
});

// A steward closes a vote before its deadline.
import { expect, test } from '@jest/globals';
import { FOUNDING_RULES } from '#community';
import { votingDecider } from '#governance/counting/certifying.ts';
import type { FrozenTerms } from '#governance/proposal-state/certificate.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { earlyCloseDecider, earlyCloseTermsFor } from '#governance/voting/early-close.ts';
import { after } from '#kernel';
import { given } from '../../support/given.ts';
import {
  CLOSES,
  frozen,
  inDeliberation,
  inVoting,
  member,
  opened,
  OPENS,
  P,
  sealed,
  steward,
  votingClosed,
} from '../village.ts';

const earlyClose = { quiet: { hours: 7 } };
const voted = (terms: Partial<FrozenTerms> = {}) => [
  ...inDeliberation,
  { type: 'ProposalFrozen', data: { ...frozen().data, earlyClose, ...terms } } as ProposalEvent,
  sealed(3),
  opened,
];
const ballots = (...choices: readonly (string | null)[]) => ({
  membership: steward,
  ballots: choices.map((choice) => ({ choice, castAt: OPENS })),
});
const closes = (now = OPENS) => ['CloseEarly', { proposal: P }, { now }] as const;
const closedEarly: ProposalEvent = { type: 'PollsClosed', data: { proposal: P, early: true } };
const QUIET = after(OPENS, earlyClose.quiet);

test('the freeze fixes a quiet period as long as the late-swing period, if the charter allows closing early', () => {
  expect(earlyCloseTermsFor(FOUNDING_RULES, OPENS, CLOSES)).toEqual({});
  expect(earlyCloseTermsFor({ ...FOUNDING_RULES, earlyClose: true }, OPENS, CLOSES)).toEqual({
    earlyClose: { quiet: { seconds: 60_480 } },
  });
});

test('an open, unanimous vote can be closed at once, by a steward only', () => {
  given(earlyCloseDecider, voted(), ballots('yes', 'yes', 'yes'))
    .when(...closes())
    .then(closedEarly);
  given(earlyCloseDecider, voted(), ballots('yes', 'yes', 'yes'), { membership: member })
    .when(...closes())
    .thenRefused('StewardRequired');
});

test('a vote that was frozen without the rule runs until its deadline', () => {
  given(earlyCloseDecider, inVoting, ballots('yes', 'yes', 'yes'))
    .when(...closes())
    .thenRefused('NoEarlyClose');
});

test.each([
  ['split', {}, ['yes', 'yes', 'abstain']],
  ['secret', { privacy: 'secret' }, ['yes', 'yes', 'yes']],
  ['on paper', {}, [null, null, null]],
] as const)('a vote that is %s waits for the quiet period', (_, terms, choices) => {
  const vote = given(earlyCloseDecider, voted(terms), ballots(...choices));
  vote.when(...closes(after(OPENS, { hours: 6 }))).thenRefused('BallotsTooRecent', { from: QUIET });
  vote.when(...closes(QUIET)).then(closedEarly);
});

test('a vote whose deadline has passed cannot be closed early to avoid an extension', () => {
  given(earlyCloseDecider, voted(), ballots('yes', 'yes', 'no'))
    .when(...closes(CLOSES))
    .thenRefused('WrongPhase');
});

test('neither a late swing nor an outage extends a vote that was closed early', () => {
  const tally = (yes: number, no: number) => ({ yes, no, abstain: 0, stampedLater: [] });
  given(votingDecider, voted(), closedEarly, {
    swing: { before: tally(0, 1), now: tally(3, 0) },
    gaps: [{ from: OPENS, to: CLOSES }],
  })
    .when('CloseVoting', { proposal: P })
    .then(votingClosed(7));
});

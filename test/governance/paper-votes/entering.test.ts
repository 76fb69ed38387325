// Two stewards enter the ballot of a member who has no sign-in.
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { isCloseResult } from '#governance/proposal-state/margin.ts';
import { enteringDecider } from '#governance/paper-votes/entering.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold } from '#governance/proposal-state/proposal.ts';
import type { BallotEvent } from '#governance/voting/ballot.events.ts';
import { ballotDecider } from '#governance/voting/ballot.ts';
import type { EntryEvent } from '#governance/voting/paper-mark.ts';
import { COMMAND, folded, given } from '../../support/given.ts';
import { SEED } from '../../support/seed.ts';
import {
  CLOSES,
  drafted,
  frozen,
  ILMARI,
  inDeliberation,
  inVoting,
  member,
  NOOR,
  opened,
  OPENS,
  ORDINARY,
  P,
  sealed,
  steward,
  STRANGER,
  submitted,
  admittedBy,
  text,
  ZARA,
} from '../village.ts';

const ROSA = STRANGER;
const allowing = { type: 'ProposalFrozen', data: { ...frozen().data, enteredBallots: true } } as ProposalEvent;
const usual = {
  proposal: folded(proposalFold, ...inDeliberation, allowing, sealed(), opened),
  membership: steward,
  representatives: [],
  isOnRoll: true,
  hadSignIn: false,
  ballot: ballotDecider.initial,
  votedAt: undefined,
  enteredBy: steward,
};
const of = { proposal: P, round: 1, voter: ROSA };
const entered = (by: string, choice: string, round = 1): EntryEvent => ({
  type: 'BallotEntered',
  data: { ...of, round, choice, steward: by },
});
const cast = (choice: string, more = {}): BallotEvent => ({
  type: 'BallotCast',
  data: { ...of, choice, enteredBy: [ZARA, NOOR], ...more },
});
const enters = (actor: string, choice: string, now = OPENS) =>
  ['EnterBallot', { proposal: P, voter: ROSA, choice }, { actor, now }] as const;

test('a ballot is cast only when a second steward gives the same choice', () => {
  given(enteringDecider, [], usual)
    .when(...enters(ZARA, 'yes'))
    .then(entered(ZARA, 'yes'));
  const waiting = given(enteringDecider, [entered(ZARA, 'yes')], usual);
  waiting.when(...enters(ZARA, 'yes')).thenRefused('SecondStewardNeeded');
  waiting.when(...enters(NOOR, 'no')).then(entered(NOOR, 'no'));
  waiting.when(...enters(NOOR, 'yes')).then(cast('yes'));
});

test('an entry from an earlier round, or by a former steward, cannot be confirmed', () => {
  given(enteringDecider, [entered(ZARA, 'yes', 0)], usual)
    .when(...enters(NOOR, 'yes'))
    .then(entered(NOOR, 'yes'));
  given(enteringDecider, [entered(ZARA, 'yes')], usual, { enteredBy: member })
    .when(...enters(NOOR, 'yes'))
    .then(entered(NOOR, 'yes'));
});

test('changing a confirmed ballot takes two stewards again', () => {
  const ballot = folded(ballotDecider, cast('yes'));
  given(enteringDecider, [cast('yes')], usual, { ballot })
    .when(...enters(ZARA, 'yes'))
    .thenRefused('AlreadyEntered');
  given(enteringDecider, [cast('yes'), entered(ZARA, 'no')], usual, { ballot })
    .when(...enters(NOOR, 'no'))
    .then(cast('no', { replaces: 0 }));
});

const aboutNoor = drafted(ILMARI, 1, { ...text, measure: { kind: 'grant-role', person: NOOR, role: 'keeper' } });

test.each([
  ['the sender is no steward', 'StewardRequired', NOOR, { membership: member }],
  ['the sender made the proposal', 'StewardInvolved', ILMARI, {}],
  [
    'it is about the sender',
    'StewardInvolved',
    NOOR,
    { proposal: folded(proposalFold, aboutNoor, submitted, admittedBy(), allowing, sealed(), opened) },
  ],
  ['it is about a party that the sender represents', 'StewardInvolved', NOOR, { representatives: [NOOR] }],
  [
    'the vote was called without the setting',
    'NoEnteredBallots',
    NOOR,
    { proposal: folded(proposalFold, ...inVoting) },
  ],
  ['the member is not on the roll', 'NotOnRoll', NOOR, { isOnRoll: false }],
  ['the member had a sign-in', 'VoterHasSignIn', NOOR, { hadSignIn: true }],
  ['the member has voted on paper', 'HasVotedOnPaper', NOOR, { votedAt: 'hall' }],
] as const)('no ballot is confirmed if %s', (_, refusal, actor, changes) => {
  given(enteringDecider, [entered(ZARA, 'yes')], usual, changes)
    .when(...enters(actor, 'yes'))
    .thenRefused(refusal);
});

test('a choice must be on the ballot, and be confirmed before the deadline', () => {
  const waiting = given(enteringDecider, [entered(ZARA, 'yes')], usual);
  waiting.when(...enters(NOOR, 'maybe')).thenRefused('InvalidChoice');
  waiting.when(...enters(NOOR, 'yes', CLOSES)).thenRefused('VotingNotOpen');
});

test('whatever stewards enter, a ballot names two different ones, who both last gave its choice', async () => {
  const acts = fc.array(fc.tuple(fc.constantFrom(ZARA, NOOR, ILMARI), fc.constantFrom('yes', 'no')), { maxLength: 12 });
  let casts = 0;
  await fc.assert(
    fc.property(acts, (entries) => {
      const events: (EntryEvent | BallotEvent)[] = [];
      const lastSaid = new Map<string, string>();
      for (const [actor, choice] of entries) {
        const ballot = folded(ballotDecider, ...events.filter((one) => one.type === 'BallotCast'));
        const context = { ...usual, ballot, actor, now: OPENS, commandId: COMMAND, newId: () => COMMAND };
        const command = { proposal: P, voter: ROSA, choice };
        const decision = enteringDecider.decide.EnterBallot(command, folded(enteringDecider, ...events), context);
        if (!decision.accepted) continue;
        lastSaid.set(actor, choice);
        for (const event of decision.events) {
          if (event.type === 'BallotEntered') events.push(event);
          if (event.type !== 'BallotCast') continue;
          events.push(event);
          casts += 1;
          expect(event.data.enteredBy?.toSorted()).toEqual([ZARA, NOOR]);
          expect([lastSaid.get(ZARA), lastSaid.get(NOOR)]).toEqual([event.data.choice, event.data.choice]);
        }
      }
    }),
    { seed: SEED },
  );
  expect(casts).toBeGreaterThan(10);
});

test('entered ballots make a result close, as papers do', () => {
  const result = { yes: 7, no: 3, abstain: 0, roll: 12, rule: ORDINARY, outcome: 'passed' } as const;
  expect(isCloseResult(result)).toBe(false);
  expect(isCloseResult({ ...result, entered: 1 })).toBe(true);
});

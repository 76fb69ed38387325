// Which votes the proposer can take back.
import { describe, expect, test } from '@jest/globals';
import { originFold, takingBackDecider } from '#governance/deliberation/taking-back.ts';
import { proposalFold, type ExistingProposal } from '#governance/proposal-state/proposal.ts';
import { folded, given } from '../../support/given.ts';
import { CLOSES, inVoting, member, OPENS, outsider, P } from '../village.ts';

describe('which votes can be taken back', () => {
  const vote = folded(proposalFold, ...inVoting) as ExistingProposal;
  const { frozen, roll, text } = vote;
  const takesBack = (change: object, context: object = {}, now = OPENS) =>
    given(
      takingBackDecider,
      [],
      { vote: { ...vote, ...change }, origin: { isCopy: false, files: {} }, membership: member },
      { hasStation: false, hasOtherBallots: false, ...context },
    ).when('TakeBackVote', { proposal: P }, { actor: vote.proposer, now });
  const election = (tie: string) => ({
    text: { ...text, measure: { kind: 'choose-one', method: 'approval', tie, options: [] } },
  });

  test.each([
    ['a roll of 200', { roll: { ...roll, size: 200 } }],
    ['an election without a draw', election('status-quo')],
  ])('%s can', (_, change) => expect(takesBack(change).decision.accepted).toBe(true));

  test('not one whose proposer is no longer a member', () => {
    takesBack({}, { membership: outsider }).thenRefused('MembersOnly');
  });

  test.each([
    ['a roll of 201', { roll: { ...roll, size: 201 } }],
    ['an election with a draw', election('lot')],
    ['a second round', { round: 2 }],
    ['an emergency vote', { frozen: { ...frozen, emergency: { session: 's' } } }],
    ['a show of hands', { frozen: { ...frozen, meeting: 's' } }],
  ])('%s cannot', (_, change) => void takesBack(change).thenRefused('VoteCannotBeTakenBack'));

  test('a renewal can, and its copy is a renewal too', () => {
    const origin = folded(originFold, {
      type: 'ProposalDrafted',
      data: { proposal: P, proposer: vote.proposer, writtenAgainst: 1, renews: 'earlier', ...text },
    });
    expect(takesBack({}, { origin }).decision).toMatchObject({ events: [{}, { data: { renews: 'earlier' } }] });
  });

  test('a vote whose time is up cannot, nor can a proposal that was taken over', () => {
    takesBack({}, {}, CLOSES).thenRefused('WrongPhase');
    takesBack({ takenOver: true }).thenRefused('NotOnesOwn');
  });
});

// What one member contributes to a proposal is bounded, and entered in an account before it is made.
import { expect, test } from '@jest/globals';
import { comment, commentDecider } from '#governance/deliberation/comment.ts';
import {
  contributions,
  contributionDecider,
  type Contribution,
  type ContributionEvent,
} from '#governance/deliberation/contributions.ts';
import { proposalFold } from '#governance/proposal-state/proposal.ts';
import { derivedId, SYSTEM_ACTOR } from '#kernel';
import { COMMAND, folded, given } from '../../support/given.ts';
import { ILMARI, inDeliberation, member, NOOR, P } from '../village.ts';

const enters = (one: Contribution): ContributionEvent => ({
  type: 'ContributionEntered',
  data: { proposal: P, person: NOOR, ...one },
});
const comments = (count: number) => Array.from({ length: count }, (_, n) => enters({ kind: 'comment', id: `c${n}` }));
const amendments = (count: number, against = 1) =>
  Array.from({ length: count }, (_, n) => enters({ kind: 'amendment', id: `a${against}.${n}`, against }));
const enter = (past: readonly ContributionEvent[], one: Contribution, actor: string = SYSTEM_ACTOR) =>
  given(contributionDecider, past).when('EnterContribution', { proposal: P, person: NOOR, ...one }, { actor });

test('a member can make a hundred comments on a proposal, and ten amendments to each of its texts', () => {
  const said = { kind: 'comment', id: 'x' } as const;
  const amended = { kind: 'amendment', id: 'x', against: 1 } as const;
  enter([...comments(99), ...amendments(10)], said).then(enters(said));
  enter(comments(100), said).thenRefused('TooManyComments');
  enter([...comments(100), ...amendments(9)], amended).then(enters(amended));
  enter(amendments(10), amended).thenRefused('TooManyAmendments');
  enter(amendments(10), { ...amended, against: 2 }).then(enters({ ...amended, against: 2 }));
});

test('a contribution is entered once, by the service, before the comment is made', () => {
  const id = derivedId(COMMAND);
  const one = { kind: 'comment', id } as const;
  enter([enters(one)], one).thenRefused('NothingToCarryOut');
  enter([], one, ILMARI).thenRefused('NothingToCarryOut');
  const make = (...past: readonly ContributionEvent[]) =>
    given(commentDecider, {
      membership: member,
      proposal: folded(proposalFold, ...inDeliberation),
      answered: comment.initial,
      contributions: folded(contributions, ...past),
    }).when('MakeComment', { proposal: P, text: 'sealed' }, { actor: NOOR }).decision;
  expect(make()).toMatchObject({
    accepted: true,
    first: { command: { command: 'EnterContribution', body: { proposal: P, person: NOOR, ...one } } },
  });
  expect(make(...comments(99), enters(one))).not.toHaveProperty('first');
  expect(make(...comments(100))).toMatchObject({ accepted: false, rejection: { name: 'TooManyComments' } });
});

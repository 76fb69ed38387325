// A result says what its figures are made of, and never tells somebody who voted as not having voted.
import { expect, test } from '@jest/globals';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { FOUNDING_RULES } from '#community';
import type { Certificate } from '#governance/proposal-state/certificate.ts';
import { describeVoteStanding } from '#web/pages/governance/proposals/proposal.ts';
import { VoteFigures } from '#web/pages/governance/proposals/standing.page.tsx';
import { explainWait } from '#web/pages/governance/proposals/state.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { tablesAfter } from '../../../../support/memory-tables.ts';
import { reader } from '../../../reader.ts';

const visit = reader();
const plain = { yes: 8, no: 2, abstain: 0, roll: 20, rule: FOUNDING_RULES.decision.ordinary, outcome: 'passed' };

const rowWith = (counts: Partial<Certificate>) =>
  ({ key: 'p', round: 1, aftermath: { close: { days: 2 } }, certificate: { ...plain, ...counts } }) as ProposalRow;

function figuresOf(counts: Partial<Certificate>): string {
  const standing = describeVoteStanding(visit, tablesAfter(protocolStatusView, []), rowWith(counts));
  return renderToString(h(VoteFigures, { visit, standing: standing! })).replaceAll(/(<[^>]*>)+/g, ' ');
}

const delegation = { delegates: 1, carried: 6, largest: 6, hash: '' };

test('a plain result gives its verdict, and what yes and no had to reach together', () => {
  expect(figuresOf({})).toBe(' Passed  · Quorum: 10 yes or no, 7 needed Yes 8 No 2 Abstain 0 Not voted 10 ');
});

test.each([
  [{ yes: 2, no: 8, outcome: 'NotApproved' }, /^ Failed +· Quorum: 10 yes or no, 7 needed .* Not voted 10 $/],
  [{ yes: 3, no: 0, outcome: 'NoQuorum' }, /^ Failed +· Quorum: 3 yes or no, 7 needed .* Too few people voted\. $/],
  [{ yes: 5, no: 5, outcome: 'Tied' }, /^ Failed .* It was a tie, so nothing changes\. $/],
] as const)('a failed vote gives a reason only if it was not simply voted down: %j', (counts, figures) => {
  expect(figuresOf(counts)).toMatch(figures);
});

test('it says how many votes were delegated', () => {
  expect(figuresOf({ delegation })).toContain('6 of the 10 votes were delegated.');
});

test('invalid papers, and those missing at one station, are not counted, whatever another station has too many', () => {
  const differences = [
    { station: 'hall', marked: 3, papers: 2, drawn: 0 },
    { station: 'shed', marked: 3, papers: 4, drawn: 0 },
  ];
  expect(figuresOf({ paper: { stations: 2, marked: 6, papers: 5, invalid: 1, differences, hash: '' } })).toMatch(
    /Not counted 2 Not voted 8 .*6 members voted on paper\. 2 papers were invalid or missing/,
  );
});

test('an unreadable sealed vote is not counted', () => {
  expect(figuresOf({ spoiled: 1 })).toMatch(/Not counted 1 Not voted 9 .*One sealed vote could not be read/);
});

test('a provisional ballot that was not upheld is mentioned, but is no part of the roll', () => {
  expect(figuresOf({ provisional: { claimed: 3, upheld: 1, rejected: 1 } })).toMatch(
    /Abstain 0 Not voted 10 .*2 provisional ballots are not counted/,
  );
});

test.each([
  ['a narrow lead', { yes: 6, no: 5 }, /^One ballot might have changed/],
  ['a bare quorum', { yes: 7, no: 0 }, /^Only just enough members voted\. One ballot/],
  ['one delegate’s votes', { delegation }, /^Delegates cast several votes each\. One ballot/],
])('a result that rests on %s says why it waits', (_, counts, sentence) => {
  expect(explainWait(visit, rowWith(counts))).toMatch(sentence);
});

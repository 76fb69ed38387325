// Versions before 1.3 checked a keeper's late sale only against the rules of the day on which it was entered.
import { expect, test } from '@jest/globals';
import { findOutcomeOfEntry, type Covering } from '#custody/custody-chain/finding.ts';
import { findFirstPositionInFormat } from '#event-log';
import { instantOf } from '#kernel';

const since = instantOf(0);
const scope = { materials: ['lead'], parties: 'all-external', exceptions: [] } as const;
const NO_RULES: Covering = { protocols: [], barriers: [] };
const THEN: Covering = {
  protocols: [
    {
      protocol: 'lead-stays',
      title: 'Lead stays',
      proposal: 'vote',
      decidedBy: 'members',
      enactedAt: since,
      until: null,
      clauses: [{ kind: 'untouchable', id: 'kept', ...scope }],
      suspended: [],
    },
  ],
  barriers: [{ barrier: 'blockade', title: 'Blockade', scope, raisedAt: since, until: instantOf(1), isOrdered: false }],
};

test('an unmarked late sale passed its day’s rules only if it was checked against them', () => {
  const findOutcome = (isJudgedOnItsDay: boolean, whenEntered: Covering = NO_RULES) =>
    findOutcomeOfEntry(THEN, whenEntered, { isJudgedOnItsDay, isToOutsider: true });
  expect(findOutcome(true).finding).toBe('allowed');
  expect(findOutcome(false, THEN).finding).toBe('allowed');
  expect(findOutcome(false)).toMatchObject({
    finding: 'not-judged',
    because: [{ rule: 'lead-stays' }, { rule: 'blockade' }],
  });
});

test('a log has had a format since the first notice of that one or a later one', () => {
  const notice = (position: number, format?: number) => ({ position, data: { format } });
  const log = { readAll: () => [notice(1)], readStream: () => [notice(40, 4), notice(90, 6)] };
  const positions = [4, 5, 7].map((format) => findFirstPositionInFormat(log as never, format));
  expect(positions).toEqual([40, 90, Infinity]);
});

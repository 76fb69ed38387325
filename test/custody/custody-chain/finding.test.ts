// Versions before 1.3 checked a keeper's late sale only against the rules of the day on which it was entered.
import { expect, test } from '@jest/globals';
import { findOutcomeOfEntry, type Covering } from '#custody/custody-chain/finding.ts';
import { findFirstPositionInFormat } from '#event-log';

const clause = { kind: 'untouchable', id: 'kept', materials: ['lead'], parties: 'all-external', exceptions: [] };
const NO_RULES = { protocols: [], barriers: [] };
const THEN = {
  protocols: [{ protocol: 'lead-stays', clauses: [clause] }],
  barriers: [{ barrier: 'blockade' }],
} as unknown as Covering;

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

// The siphon attempts that count towards shutting a party out. One that was overturned in a dispute does not.
import { keepRelevantAttempts, type Charter } from '#community';
import type { Fold, Instant } from '#kernel';
import type { Load } from '#runtime';
import { attemptLimitsInForce } from '../enforcement/check-transfer.ts';
import { docketStream, type CaseEvent } from '../lot-state/case.events.ts';
import { accountStream } from '../lot-state/lot.events.ts';
import { accountFold, type AccountEvent } from './account.events.ts';

type Noted = readonly { readonly attempt: string; readonly at: Instant }[];

/** The account keeps only the attempts that matter. Once one of those is overturned, earlier ones can matter again. */
const notedFold: Fold<AccountEvent, Noted> = {
  name: 'noted-attempts',
  initial: [],
  evolve: (all, { type, data }) => (type === 'AttemptNoted' ? [...all, { attempt: data.attempt, at: data.at }] : all),
};

const overturnedFold: Fold<CaseEvent, boolean> = {
  name: 'overturned-attempt',
  initial: false,
  evolve: (is, { type, data }) => is || (type === 'CaseRuled' && data.finding === 'upheld'),
};

/** Oldest first. */
export function loadCountedAttempts(party: string, charter: Charter, load: Load): readonly Instant[] {
  let times = load(accountFold, accountStream(party)).attempts;
  if (times.length === 0) return times;
  for (let noted = load(notedFold, accountStream(party)); ;) {
    const kept = new Set(times);
    const standing = noted.filter(
      ({ attempt, at }) => !kept.has(at) || !load(overturnedFold, docketStream({ subject: attempt })),
    );
    if (standing.length === noted.length) return times;
    noted = standing;
    times = keepRelevantAttempts(noted.map(({ at }) => at).toSorted(), attemptLimitsInForce(charter));
  }
}

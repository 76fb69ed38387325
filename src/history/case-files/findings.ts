// Derives the findings from a case file's entries. The service prints them in the file, and a verifier recomputes them.
import { caseFold, caseStream } from '../cases/index.ts';
import { defined, type EventCatalogue, type Recorded } from '#kernel';
import type { WholeLog } from '#runtime';
import { logOf } from './logs.ts';
import { handoverIn, lotFoundIn, refusalIn, type HandoverFound, type LotFound, type RefusalFound } from './material.ts';
import type { Stated, Subject } from './matter.ts';
import { disputesIn, rulingIn, type RulingFound } from './rulings.ts';
import { votesIn, type VoteFound } from './vote.ts';

export interface Findings {
  readonly votes?: readonly VoteFound[];
  readonly lot?: LotFound;
  readonly handover?: HandoverFound;
  readonly refusal?: RefusalFound;
  readonly rulings?: readonly RulingFound[];
}

/** The handover, lot or refusal that a case is about. */
export function subjectOfCase(log: WholeLog, id: string): Subject | undefined {
  const state = log.fold(caseFold, caseStream(id));
  return state.status === 'absent'
    ? undefined
    : { kind: state.about, id: state.subject, ...defined({ lot: state.lot }) };
}

/** `entries` must be in log order. */
export function findingsOf(
  catalogue: EventCatalogue,
  entries: readonly Recorded[],
  subject: Subject,
  stated: Stated,
): Findings {
  const log = logOf(catalogue, entries);
  function about({ kind, id }: Subject): Findings {
    switch (kind) {
      case 'vote':
        return { votes: votesIn(log, id, stated), rulings: disputesIn(log, id, stated) };
      case 'lot':
        return { lot: lotFoundIn(log, id, stated) };
      case 'handover':
        return defined({ handover: handoverIn(log, entries, id, stated) });
      case 'refusal':
        return defined({ refusal: refusalIn(log, id, stated) });
      case 'case': {
        const [matter, ruling] = [subjectOfCase(log, id), rulingIn(log, id)];
        return matter && ruling ? { ...about(matter), rulings: [ruling] } : {};
      }
    }
  }
  return about(subject);
}

/** Describes the first finding that the entries contradict, if there is one. */
export function contradictionIn({ votes, lot, handover, rulings }: Findings): string | undefined {
  if (votes?.some(({ agrees }) => !agrees)) return 'the ballots and the roll do not give the certified result';
  if (lot?.agrees === false) return 'the lot’s history does not give the stated amount, owner and holder';
  if (handover?.agrees === false) return 'the lot’s history does not give the amount offered';
  return rulings?.some(({ agrees }) => !agrees) ? 'the judges’ opinions do not give the ruling' : undefined;
}

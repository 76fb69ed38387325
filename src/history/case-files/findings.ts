// Works out what a case file's entries show, such as a vote's result or a lot's owner. The service prints these
// findings in the file, and a verifier recomputes them.
import { caseStream } from '#custody';
import { caseFold } from '../cases/index.ts';
import { buildMinutes, createSourceReader, type Minutes } from '#governance';
import { defined, type EventCatalogue, type Recorded } from '#kernel';
import type { WholeLog } from '#runtime';
import { listCaseOpenings } from './cases.ts';
import { logFromEvents } from './partial-log.ts';
import {
  deriveHandoverFindings,
  deriveLotFindings,
  deriveRefusalFindings,
  type HandoverFound,
  type LotFound,
  type RefusalFound,
} from './material.ts';
import type { StatedFacts, Subject } from './subject.ts';
import { deriveDisputeFindings, deriveCaseRulingFindings, type RulingFound } from './rulings.ts';
import { deriveVoteFindings, type VoteFound } from './vote.ts';

export interface Findings {
  readonly votes?: readonly VoteFound[];
  readonly lot?: LotFound;
  readonly handover?: HandoverFound;
  readonly refusal?: RefusalFound;
  readonly rulings?: readonly RulingFound[];
  readonly meeting?: Minutes;
}

/** The handover, lot or refusal that a case is about. */
export function subjectOfCase(log: WholeLog, id: string): Subject | undefined {
  const state = log.fold(caseFold, caseStream(id));
  return state.status === 'absent'
    ? undefined
    : { kind: state.about, id: state.subject, ...defined({ lot: state.lot }) };
}

/** Works out what the entries show about the subject. `proven` must be in log order. */
export function deriveFindings(
  catalogue: EventCatalogue,
  proven: readonly Recorded[],
  subject: Subject,
  stated: StatedFacts,
): Findings {
  // A member's file proves everything but the entries whose words can be withdrawn.
  const cut = (stated.cut ?? []).flatMap((one) => {
    const event = catalogue.decode(one.type, one.data);
    const mayBeCut = event && (stated.view === 'limited' || catalogue.describe(event.type).withoutWithdrawn);
    return mayBeCut ? { ...one, ...event } : [];
  });
  const entries = cut.length === 0 ? proven : [...proven, ...cut].toSorted((a, b) => a.position - b.position);
  const log = logFromEvents(catalogue, entries);
  function deriveFindingsAbout({ kind, id }: Subject): Findings {
    switch (kind) {
      case 'vote':
        return { votes: deriveVoteFindings(log, id, stated), rulings: deriveDisputeFindings(log, id, stated) };
      case 'lot':
        return { lot: deriveLotFindings(log, id, stated) };
      case 'handover':
        return defined({ handover: deriveHandoverFindings(log, entries, id, stated) });
      case 'refusal':
        return defined({ refusal: deriveRefusalFindings(log, id, stated) });
      case 'meeting':
        return defined({ meeting: buildMinutes(createSourceReader(log)(id), id) });
      case 'case': {
        const matter = subjectOfCase(log, id);
        const ruling = deriveCaseRulingFindings(log, id);
        return matter && ruling ? { ...deriveFindingsAbout(matter), rulings: [ruling] } : {};
      }
    }
  }
  const found = deriveFindingsAbout(subject);
  const rulings = listCaseOpenings(log, subject).flatMap(({ data }) => {
    const ruling = deriveCaseRulingFindings(log, data.case);
    const offered = stated.offers?.[data.subject];
    const handover = offered && deriveHandoverFindings(log, entries, data.subject, { view: stated.view, offered });
    return ruling ? [{ ...ruling, ...defined({ handover }) }] : [];
  });
  return Object.keys(found).length > 0 && rulings.length > 0 ? { ...found, rulings } : found;
}

/** The handover that the file is about, or the disputed ones in a lot's file. */
export const listHandoversFound = ({ handover, rulings = [] }: Findings): HandoverFound[] =>
  [handover, ...rulings.map((ruling) => ruling.handover)].filter((one) => one !== undefined);

/** Describes the first finding that the entries contradict, if there is one. */
export function findContradiction(findings: Findings): string | undefined {
  const { votes, lot, rulings } = findings;
  if (votes?.some(({ agrees }) => !agrees)) return 'the ballots and the roll do not give the certified result';
  if (lot?.agrees === false) return 'the lot’s history does not give the stated amount, owner and holder';
  if (listHandoversFound(findings).some(({ agrees }) => !agrees))
    return 'the lot’s history does not give the amount offered';
  if (rulings?.some(({ isDrawWrong }) => isDrawWrong)) return 'the draw does not give these judges';
  return rulings?.some(({ agrees }) => !agrees) ? 'the judges’ opinions do not give the ruling' : undefined;
}

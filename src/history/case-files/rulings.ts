// Finds the rulings on disputes and cases, and checks them against the judges' opinions.
import { caseFold, caseStream, tallyOpinions, type CaseEvent, type CaseState } from '../cases/index.ts';
import { disputes, disputesStream, type DisputeEvent, type Irregularity, type Remedy } from '#governance';
import { defined, type Recorded } from '#kernel';
import type { WholeLog } from '#runtime';
import { areDrawsRight } from './draws.ts';
import { readStreamEvents, filterEventsByType, logUpTo } from './partial-log.ts';
import type { StatedFacts } from './subject.ts';

export interface RulingFound {
  readonly status: CaseState;
  /** How many judges were for and against the complaint. Omitted if there is no ruling. */
  readonly votes?: { readonly for: number; readonly against: number };
  /** Whether the file contains the judges' opinions, so that the ruling could be checked against them. */
  readonly isChecked: boolean;
  readonly agrees: boolean;
  /** Set if repeating a draw gives other judges, or one whom the complaint names. */
  readonly isDrawWrong?: true;
  /**
   * The log position of the dispute's first entry. This field and the next three are set only for a dispute about a
   * vote.
   */
  readonly position?: number;
  readonly remedy?: Remedy;
  readonly ground?: Irregularity;
  readonly recount?: 'same' | 'different';
}

const findingWithoutRuling = (status: CaseState): RulingFound => ({ status, isChecked: false, agrees: true });

const checkDraws = (events: readonly (DisputeEvent | CaseEvent)[]): Pick<RulingFound, 'isDrawWrong'> =>
  areDrawsRight(events) ? {} : { isDrawWrong: true };

function checkDisputeRuling(
  log: WholeLog,
  events: readonly Recorded<DisputeEvent>[],
  view: StatedFacts['view'],
): RulingFound {
  const [ruled] = filterEventsByType(events, 'DisputeRuled');
  if (!ruled) return findingWithoutRuling(filterEventsByType(events, 'DisputeLapsed').length > 0 ? 'lapsed' : 'open');
  const { proposal, dispute: id, finding: status, for: inFavour, against } = ruled.data;
  const votes = { for: inFavour, against };
  if (view === 'limited') return { status, votes, isChecked: false, agrees: true };
  const heard = logUpTo(log, ruled.position).fold(disputes, disputesStream(proposal));
  const { opinions = [], arbiters = [] } = heard.find(({ dispute }) => dispute === id) ?? {};
  const upheld = opinions.filter(({ finding }) => finding === 'upheld').length;
  const hasMajority = upheld > arbiters.length / 2;
  const agrees = upheld === inFavour && opinions.length - upheld === against && hasMajority === (status === 'upheld');
  return { status, votes, isChecked: true, agrees };
}

export function deriveDisputeFindings(log: WholeLog, proposal: string, { view }: StatedFacts): RulingFound[] {
  const all = readStreamEvents<DisputeEvent>(log, disputesStream(proposal));
  return [...Map.groupBy(all, ({ data }) => data.dispute).values()].map((events) => {
    const remedy = [...filterEventsByType(events, 'DisputeOpened'), ...filterEventsByType(events, 'DisputeRuled')][0]
      ?.data.remedy;
    const ground = filterEventsByType(events, 'DisputeOpened')[0]?.data.irregularity;
    const [recounted] = filterEventsByType(events, 'VoteRecounted');
    const recount = recounted && (recounted.data.agrees ? ('same' as const) : ('different' as const));
    return {
      ...checkDisputeRuling(log, events, view),
      ...checkDraws(events),
      ...defined({ position: events[0]?.position, remedy, ground, recount }),
    };
  });
}

export function deriveCaseRulingFindings(log: WholeLog, id: string): RulingFound | undefined {
  const state = log.fold(caseFold, caseStream(id));
  if (state.status === 'absent') return undefined;
  const events = readStreamEvents<CaseEvent>(log, caseStream(id));
  const [ruled] = filterEventsByType(events, 'CaseRuled');
  if (!ruled) return { ...findingWithoutRuling(state.status), ...checkDraws(events) };
  const { finding, for: inFavour, against } = ruled.data;
  const verdict = tallyOpinions(state);
  const agrees = verdict.finding === finding && verdict.for === inFavour && verdict.against === against;
  return { status: finding, votes: { for: inFavour, against }, isChecked: true, agrees, ...checkDraws(events) };
}

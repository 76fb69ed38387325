// Finds the rulings on disputes and cases, and checks them against the judges' opinions.
import { caseStream, type CaseEvent, type SubjectKind } from '#custody';
import { caseFold, tallyOpinions, type CaseState } from '../cases/index.ts';
import { disputes, disputesStream, type DisputeEvent, type Irregularity, type Remedy } from '#governance';
import { defined, type Recorded } from '#kernel';
import { readStreamEvents, type WholeLog } from '#runtime';
import { areDrawsRight } from './draws.ts';
import { deriveCaseHearing, deriveVoteHearing, type Hearing } from './hearing.ts';
import type { HandoverFound } from './material.ts';
import { filterEventsByType, logUpTo } from './partial-log.ts';
import type { StatedFacts } from './subject.ts';

export interface RulingFound {
  /** The dispute's id. */
  readonly dispute: string;
  readonly status: CaseState;
  /** The entry that ended the dispute. */
  readonly closed?: { readonly position: number; readonly time: number };
  /** Omitted if the file lacks the complaint. */
  readonly hearing?: Hearing;
  /** How many judges were for and against the complaint. Omitted if there is no ruling. */
  readonly votes?: { readonly for: number; readonly against: number };
  /** Whether the file contains the judges' opinions, so that the ruling could be checked against them. */
  readonly isChecked: boolean;
  readonly agrees: boolean;
  /** Set if repeating a draw gives other judges, or one whom the complaint names. */
  readonly isDrawWrong?: true;
  /** Set only for a case. */
  readonly about?: SubjectKind;
  /** The disputed handover. Set only in a lot's file. */
  readonly handover?: HandoverFound;
  /** This field and the next three are set only for a dispute about a vote. */
  readonly remedy?: Remedy;
  readonly ground?: Irregularity;
  readonly recount?: 'same' | 'different';
  /** Whether the ruling, or the recount that it ordered, annulled the vote. */
  readonly isAnnulled?: boolean;
}

type CheckedRuling = Pick<RulingFound, 'status' | 'votes' | 'isChecked' | 'agrees'>;

/** The characters that the judges' reasons may take together in a summary, whose size is limited. */
const ROOM_FOR_REASONS = 1_000_000;

const ENDINGS: ReadonlySet<string> = new Set([
  'DisputeRuled',
  'DisputeLapsed',
  'CaseRuled',
  'CaseWithdrawn',
  'CaseLapsed',
]);

function findEnding(events: readonly Recorded[]): RulingFound['closed'] {
  const ending = events.find(({ type }) => ENDINGS.has(type));
  return ending && { position: ending.position, time: ending.time };
}

const findingWithoutRuling = (status: CaseState): CheckedRuling => ({ status, isChecked: false, agrees: true });

const checkDraws = (events: readonly (DisputeEvent | CaseEvent)[]): Pick<RulingFound, 'isDrawWrong'> =>
  areDrawsRight(events) ? {} : { isDrawWrong: true };

function checkDisputeRuling(
  log: WholeLog,
  events: readonly Recorded<DisputeEvent>[],
  view: StatedFacts['view'],
): CheckedRuling {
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
  const longestReasons = Math.floor(ROOM_FOR_REASONS / filterEventsByType(all, 'OpinionGiven').length);
  return [...Map.groupBy(all, ({ data }) => data.dispute)].map(([dispute, events]) => {
    const remedy = [...filterEventsByType(events, 'DisputeOpened'), ...filterEventsByType(events, 'DisputeRuled')][0]
      ?.data.remedy;
    const ground = filterEventsByType(events, 'DisputeOpened')[0]?.data.irregularity;
    const [recounted] = filterEventsByType(events, 'VoteRecounted');
    const recount = recounted && (recounted.data.agrees ? ('same' as const) : ('different' as const));
    const ruling = checkDisputeRuling(log, events, view);
    return {
      dispute,
      ...ruling,
      ...checkDraws(events),
      ...defined({ closed: findEnding(events), hearing: deriveVoteHearing(events, longestReasons) }),
      ...defined({ remedy, ground, recount }),
      isAnnulled: (ruling.status === 'upheld' && remedy === 'annul') || recounted?.data.annuls === true,
    };
  });
}

export function deriveCaseRulingFindings(log: WholeLog, id: string): RulingFound | undefined {
  const state = log.fold(caseFold, caseStream(id));
  if (state.status === 'absent') return undefined;
  const events = readStreamEvents<CaseEvent>(log, caseStream(id));
  const hearing = deriveCaseHearing(events, state);
  const found = {
    dispute: id,
    about: state.about,
    hearing,
    ...defined({ closed: findEnding(events) }),
    ...checkDraws(events),
  };
  const [ruled] = filterEventsByType(events, 'CaseRuled');
  if (!ruled) return { ...found, ...findingWithoutRuling(state.status) };
  const { finding, for: inFavour, against } = ruled.data;
  const verdict = tallyOpinions(state);
  const agrees = verdict.finding === finding && verdict.for === inFavour && verdict.against === against;
  return { ...found, status: finding, votes: { for: inFavour, against }, isChecked: true, agrees };
}

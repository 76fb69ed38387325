// What stays with the members although decisions are public: accusations, whatever was begun while decisions were
// private, and what minutes say about either. It reads today's streams, so a read of the past shows no more.
import type { LoadNow } from '#community';
import { bucketOf, emptyBuckets, isUuid, withBucket, type Buckets, type Fold } from '#kernel';
import { accuses } from '../proposal-state/measure.ts';
import { wasBegunBefore } from '../proposal-state/origin.ts';
import { proposalFold, proposalStream } from '../proposal-state/proposal.ts';
import { minutesStream, type MinutesEvent } from './minutes/minutes.events.ts';
import { SESSIONS_STREAM, type SessionEvent } from './session.events.ts';

/** The log position at which each session was called. A series repeats its title and place, so it counts from its first. */
const callsFold: Fold<SessionEvent, Buckets<Readonly<Record<string, number>>>> = {
  name: 'session-calls',
  initial: emptyBuckets({}),
  evolve(state, { type, data, position }) {
    if (type === 'SessionConvened') {
      const { session, follows } = data;
      const calledAt = follows === undefined ? position : (bucketOf(state, follows)[follows] ?? 0);
      return withBucket(state, session, { ...bucketOf(state, session), [session]: calledAt });
    }
    return state;
  },
};

interface MinutesOutline {
  /** The log position at which a past session was entered. */
  readonly enteredAt?: number;
  /** For each agreement, the proposals that it stands under or carries out. */
  readonly agreements: Readonly<Record<string, readonly string[]>>;
}

const outlineFold: Fold<MinutesEvent, MinutesOutline> = {
  name: 'minutes-outline',
  initial: { agreements: {} },
  evolve(state, { type, data, position }) {
    if (type === 'PastSessionEntered') return { ...state, enteredAt: position };
    if (type === 'AgreementRecorded') {
      const { agreement, item, decision } = data;
      const proposals = [item && 'proposal' in item ? item.proposal : [], decision ?? []].flat();
      return { ...state, agreements: { ...state.agreements, [agreement]: proposals } };
    }
    return state;
  },
};

function isDecisionKept(id: string, openedAt: number | undefined, load: LoadNow): boolean {
  const proposal = load(proposalFold, proposalStream(id));
  if (proposal.status !== 'absent') {
    const isAccusation = proposal.admitted && (proposal.hasAccused ?? accuses(proposal.text.measure));
    return isAccusation || (openedAt !== undefined && wasBegunBefore(id, openedAt, load));
  }
  if (openedAt === undefined) return false;
  const calledAt = bucketOf(load(callsFold, SESSIONS_STREAM), id)[id] ?? load(outlineFold, minutesStream(id)).enteredAt;
  return (calledAt ?? 0) < openedAt;
}

function isPartKept(session: string, part: string, openedAt: number | undefined, load: LoadNow): boolean {
  const proposals = load(outlineFold, minutesStream(session)).agreements[part] ?? [part];
  return proposals.some((id) => {
    const proposal = load(proposalFold, proposalStream(id));
    return proposal.status === 'absent' || !proposal.admitted || isDecisionKept(id, openedAt, load);
  });
}

/**
 * @param decision the id of a proposal or a session
 * @param part the id of a proposal or an agreement in that session's minutes
 * @param openedAt the log position since which decisions are public, unless they always were
 */
export const isKeptToMembers = (
  decision: string,
  part: string | undefined,
  openedAt: number | undefined,
  load: LoadNow,
): boolean =>
  isUuid(decision) &&
  (isDecisionKept(decision, openedAt, load) || (part !== undefined && isPartKept(decision, part, openedAt, load)));

// The events between an election and its second round.
import { describeEvents, type Event } from '#kernel';

/** Holds the withdrawals from an election's second round. The draft of that round touches it, so there is only one. */
export const runoffStream = (election: string): string => `runoff-${election}`;

/** A candidate who was not elected does not stand in the second round. `proposal` is the first. */
export type RunoffEvent = Event<'CandidacyWithdrawn', { readonly proposal: string; readonly person: string }>;

export const runoffEvents = describeEvents<RunoffEvent>({
  CandidacyWithdrawn: { wire: 'governance.candidacy-withdrawn.v1', visibility: 'community' },
});

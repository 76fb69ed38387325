// The view of amendments and their outcomes.
import { instantOf } from '#kernel';
import { temporal, view, json, nullable, oneOf } from '#runtime';
import type { Privacy, Body } from '#community';
import type { AmendmentEvent } from './amendment.ts';
import { withoutNames } from '../proposal-state/generated-titles.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import type { Measure } from '../proposal-state/measure.ts';

/** The stored states. `lapsed` is not stored: queries derive it from the proposal. */
export type AmendmentState = 'open' | 'withdrawn' | 'rejected' | 'accepted';

export const amendmentsView = view<AmendmentEvent | ProposalEvent>()({
  name: 'amendments',
  version: 4,
  tables: {
    /** Keyed by AmendmentId. */
    amendment: temporal(
      {
        proposal: 'text',
        author: 'text',
        /** The revision that it amends. */
        against: 'integer',
        title: 'text',
        prose: 'text',
        measure: json<Measure>(),
        topic: 'text?',
        requires: json<readonly string[]>(),
        privacy: nullable(oneOf<Privacy>()),
        decidedBy: oneOf<Body>(),
        state: oneOf<AmendmentState>(),
        proposedAt: 'instant',
        settledAt: 'instant?',
        /** Why it was rejected. Encrypted. */
        reason: 'text?',
        /** The revision that it became, if accepted. */
        into: 'integer?',
      },
      [['proposal'], ['proposal', 'state']],
    ),
  },
  project: {
    AmendmentProposed: ({ data: { amendment, topic = null, requires = [], privacy = null, ...data }, time }, rows) =>
      rows.amendment.open(amendment, {
        ...withoutNames(data),
        topic,
        requires,
        privacy,
        decidedBy: data.decidedBy ?? 'members',
        state: 'open',
        proposedAt: instantOf(time),
        settledAt: null,
        reason: null,
        into: null,
      }),
    AmendmentWithdrawn: ({ data, time }, rows) =>
      rows.amendment.change(data.amendment, { state: 'withdrawn', settledAt: instantOf(time) }),
    AmendmentRejected: ({ data, time }, rows) =>
      rows.amendment.change(data.amendment, { state: 'rejected', settledAt: instantOf(time), reason: data.reason }),
    ProposalRevised({ data: { amendment, textRevision }, time }, rows) {
      if (amendment)
        rows.amendment.change(amendment.amendment, {
          state: 'accepted',
          settledAt: instantOf(time),
          into: textRevision,
        });
    },
  },
});

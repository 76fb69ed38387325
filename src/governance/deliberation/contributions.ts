// Limits how many comments and amendments one member can make on one proposal, so that nobody drowns out the others.
// Each comment or amendment is recorded in this stream before it is posted, so the limit holds even if many are sent at
// once.
import {
  accept,
  acceptAfter,
  decider,
  defineRejections,
  describeEvents,
  ignoreUnknown,
  refuse,
  SYSTEM_ACTOR,
  type Act,
  type Decision,
  type Event,
  type Recorded,
  type Rejection,
  type Fold,
} from '#kernel';
import { commandToRun } from '#runtime';
import { proposalRejections } from '../proposal-state/rejections.ts';
import type { EnterContribution } from './contributions.commands.ts';

export const contributionsStream = (proposal: string, person: string): string => `contributions-${proposal}-${person}`;

export const CONTRIBUTIONS = ['comment', 'amendment'] as const;

export interface Contribution {
  readonly kind: (typeof CONTRIBUTIONS)[number];
  /** The id of the comment or amendment. */
  readonly id: string;
  /** For an amendment, the revision that it amends. */
  readonly against?: number;
}

export type ContributionEvent = Event<
  'ContributionEntered',
  Contribution & { readonly proposal: string; readonly person: string }
>;

export const contributionEvents = describeEvents<ContributionEvent>({
  ContributionEntered: { wire: 'governance.contribution-entered.v1', isBookkeeping: true, visibility: 'community' },
});

const contributionRejections = defineRejections({
  TooManyComments: [
    409,
    'you have reached the limit of 100 comments on this proposal',
    'Withdrawn ones count too. Edit an earlier comment instead.',
  ],
  TooManyAmendments: [
    409,
    'you have reached the limit of ten suggested changes to this text',
    'Withdrawn ones count too. Write a comment, or wait until the text is revised.',
  ],
});

const MAX_COMMENTS = 100;
const MAX_AMENDMENTS = 10;

/**
 * The comments and amendments that count towards a member's limits. The limit on amendments is per revision, so
 * amendments to earlier revisions are dropped.
 */
export type Contributions = readonly Contribution[];

function evolve(
  state: Contributions,
  { type, data: { kind, id, against } }: Recorded<ContributionEvent>,
): Contributions {
  if (type !== 'ContributionEntered') return ignoreUnknown(state, type);
  const kept = state.filter((one) => one.against === undefined || against === undefined || one.against === against);
  return [...kept, { kind, id, ...(against === undefined ? {} : { against }) }];
}

export const contributions: Fold<ContributionEvent, Contributions> = { name: 'contributions', initial: [], evolve };

/** Refuses a contribution if its author has reached the limit for that kind. */
function checkContributionLimit(state: Contributions, { kind, against }: Contribution): Rejection | undefined {
  const number = state.filter((one) => one.kind === kind && one.against === against).length;
  if (kind === 'comment')
    return number < MAX_COMMENTS ? undefined : contributionRejections.TooManyComments({ most: MAX_COMMENTS });
  return number < MAX_AMENDMENTS ? undefined : contributionRejections.TooManyAmendments({ most: MAX_AMENDMENTS });
}

export const contributionDecider = decider<ContributionEvent, Contributions>()({
  ...contributions,
  decide: {
    EnterContribution(
      { proposal, person, kind, id, against }: EnterContribution,
      state,
      { actor }: Act,
    ): Decision<ContributionEvent> {
      if (actor !== SYSTEM_ACTOR || state.some((one) => one.id === id))
        return refuse(proposalRejections.NothingToCarryOut());
      const one: Contribution = { kind, id, ...(against === undefined ? {} : { against }) };
      const fault = checkContributionLimit(state, one);
      return fault ? refuse(fault) : accept({ type: 'ContributionEntered', data: { proposal, person, ...one } });
    },
  },
});

/** Accepts `event`, after first recording the contribution against its author's limit. */
export function acceptWithinLimit<E extends Event>(
  state: Contributions,
  one: Contribution & { readonly proposal: string; readonly person: string },
  event: E,
): Decision<E> {
  if (state.some(({ id }) => id === one.id)) return accept(event);
  const fault = checkContributionLimit(state, one);
  if (fault) return refuse(fault);
  const orElse =
    one.kind === 'comment' ? contributionRejections.TooManyComments() : contributionRejections.TooManyAmendments();
  return acceptAfter({ command: commandToRun<EnterContribution>('EnterContribution', one), orElse }, event);
}

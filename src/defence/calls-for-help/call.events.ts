// The events of a call for help. Only members see them, and none of them holds the code of the call's link.
import { reword, trackWords } from '#community';
import { defined, describeEvents, type Event, type Instant, type LoadNow, type Placed } from '#kernel';
import type { Encrypted } from '#runtime';

export const callStream = (id: string): string => `call-for-help-${id}`;

/** The occasions for which somebody can call for help. */
export const OCCASIONS = ['incident', 'gathering', 'rally'] as const;
export type Occasion = (typeof OCCASIONS)[number];

export const NEED_KINDS = ['things', 'hands'] as const;
export type NeedKind = (typeof NEED_KINDS)[number];

export interface Need {
  /** The need's number within the call. Numbers are never reused. */
  readonly need: number;
  readonly kind: NeedKind;
  readonly what: string;
  readonly amount: number;
  /** Free text chosen by the organiser, such as "kg" or "buckets". */
  readonly unit?: string;
}

/** The organiser's description of the call. Anybody with the link can read it. */
export interface Appeal {
  readonly title: string;
  readonly message?: string;
  readonly where: string;
  readonly until: Instant;
  readonly needs: readonly Need[];
  /** Set if its gathering's public page shows its needs and its link, until it ends. */
  readonly isPublic?: true;
}

interface OfCall {
  readonly call: string;
  readonly by: string;
}

interface OfPledge {
  readonly call: string;
  readonly pledge: string;
}

export type CallEvent =
  /** `subject` is the id of the incident, the gathering, or the proposal that called the rally. */
  | Event<'CallForHelpOpened', OfCall & Appeal & { readonly occasion: Occasion; readonly subject: string }>
  | Event<'CallForHelpChanged', OfCall & Appeal>
  | Event<'CallForHelpEnded', OfCall>
  /** A helper without an account has a `name` instead of `by`. */
  | Event<
      'HelpPledged',
      OfPledge & {
        readonly need: number;
        readonly amount: number;
        readonly dueAt: Instant;
        readonly by?: string;
        readonly name?: Encrypted;
      }
    >
  /** `amount` is how much actually arrived. */
  | Event<'PledgeArrived', OfPledge & { readonly amount: number; readonly by: string }>
  /** The gathering has moved, and the helper still comes. */
  | Event<'PledgeConfirmed', OfPledge & { readonly dueAt: Instant }>
  | Event<
      'PledgeWithdrawn',
      OfPledge & {
        /** Set if the service did this because the member left. */
        readonly because?: 'left';
      }
    >
  | Event<'PledgeRemoved', OfPledge & { readonly by: string }>;

const keepCallWords = trackWords<CallEvent>({
  name: 'call-words',
  evolve(state, { type, data, position }) {
    if (type === 'CallForHelpChanged') return reword(state, position, data.call, [data.title, data.message]);
    return state;
  },
});

function withoutWithdrawn({ data: { call, title, message }, position }: Placed<OfCall & Appeal>, load: LoadNow) {
  const keep = keepCallWords(load, callStream(call), call, position);
  return { title: keep(title), ...defined({ message: message && keep(message) }) };
}

export const callEvents = describeEvents<CallEvent>({
  CallForHelpOpened: { wire: 'calls-for-help.call-opened.v1', visibility: 'community', withoutWithdrawn },
  CallForHelpChanged: { wire: 'calls-for-help.call-changed.v1', visibility: 'community', withoutWithdrawn },
  CallForHelpEnded: { wire: 'calls-for-help.call-ended.v1', visibility: 'community' },
  HelpPledged: { wire: 'calls-for-help.help-pledged.v1', visibility: 'community' },
  PledgeArrived: { wire: 'calls-for-help.pledge-arrived.v1', visibility: 'community' },
  PledgeConfirmed: { wire: 'calls-for-help.pledge-confirmed.v1', visibility: 'community' },
  PledgeWithdrawn: { wire: 'calls-for-help.pledge-withdrawn.v1', visibility: 'community' },
  PledgeRemoved: { wire: 'calls-for-help.pledge-removed.v1', visibility: 'community' },
});

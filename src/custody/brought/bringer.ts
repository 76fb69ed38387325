// Decides on correcting who brought a load.
import { holdsRole, type Membership } from '#community';
import {
  accept,
  decider,
  defined,
  defineRejections,
  describeEvents,
  ignoreUnknown,
  refuse,
  type Act,
  type Event,
} from '#kernel';
import { intakeRejections } from '../intake/rejections.ts';
import type { LotId } from '../lot-state/lot.events.ts';
import type { CorrectBringer } from './bringer.commands.ts';

export const bringerStream = (lot: LotId): string => `bringer-${lot}`;

export type BringerCorrected = Event<
  'BringerCorrected',
  {
    readonly lot: LotId;
    /** Id of the member who brought the load. Left out if no member did. */
    readonly member?: string;
    /** Id of the member who was named until now, if any. */
    readonly former?: string;
  }
>;

export const bringerEvents = describeEvents<BringerCorrected>({
  BringerCorrected: { wire: 'custody.bringer-corrected.v1', visibility: 'community' },
});

const rejections = defineRejections({
  MayNotCorrectBringer: [403, 'only a keeper can correct who brought a load', 'Ask a keeper.'],
  NoSuchLoad: [404, 'no load was taken in under this lot number', 'Open the load that the lot came from.'],
  BringerUnchanged: [409, 'the load is already recorded that way', 'Choose somebody else, or leave it as it is.'],
});

interface Naming {
  readonly member: string | null;
}

interface Context extends Act {
  readonly membership: Membership;
  readonly load: Naming | undefined;
  readonly isBringerKnown: boolean;
}

/** The state is the latest correction, or null. */
export const bringerDecider = decider<BringerCorrected, Naming | null>()({
  name: 'bringer',
  initial: null,
  evolve: (state, { type, data }) =>
    type === 'BringerCorrected' ? { member: data.member ?? null } : ignoreUnknown(state, type),
  decide: {
    CorrectBringer({ lot, member }: CorrectBringer, corrected, { membership, load, isBringerKnown }: Context) {
      if (!holdsRole(membership, 'keeper')) return refuse(rejections.MayNotCorrectBringer());
      if (!load) return refuse(rejections.NoSuchLoad());
      if (member !== undefined && !isBringerKnown) return refuse(intakeRejections.BringerNotAMember());
      const former = (corrected ?? load).member ?? undefined;
      if (member === former) return refuse(rejections.BringerUnchanged());
      return accept<BringerCorrected>({ type: 'BringerCorrected', data: { lot, ...defined({ member, former }) } });
    },
  },
});

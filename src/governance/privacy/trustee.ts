// A trustee's key for one sealed vote, submitted before the freeze and released after the close. Each key has its own
// stream, which prevents reuse.
import {
  accept,
  decider,
  defineRejections,
  describeEvents,
  ignoreUnknown,
  refuse,
  type Act,
  type Decision,
  type Event,
  type Recorded,
} from '#kernel';
import { communityRejections, isMember, proposalReaders, type Membership } from '#community';
import { proposalRejections } from '../proposal-state/rejections.ts';
import type { Proposal } from '../proposal-state/proposal.ts';
import type { BringTrusteeKey, ReleaseTrusteeKey } from './privacy.commands.ts';
import { isUsableKey } from '../voting/sealing.ts';

export const trusteeKeyStream = (key: string): string => `trusteekey-${key}`;

interface OfTrustee {
  readonly proposal: string;
  /** The round of voting that the key is for. */
  readonly round: number;
  /** The trustee's person id. */
  readonly trustee: string;
  /** The trustee's public key. */
  readonly key: string;
}

export type TrusteeEvent =
  | Event<'TrusteeKeyBrought', OfTrustee>
  /**
   * `complete` is true if, with this key, enough keys have been released to open the ballots. The service also records
   * this event for its own key when it is the only trustee.
   */
  | Event<'TrusteeKeyReleased', OfTrustee & { readonly privateKey: string; readonly complete: boolean }>;

export const trusteeEvents = describeEvents<TrusteeEvent>({
  TrusteeKeyBrought: { wire: 'governance.trustee-key-brought.v1', visibility: proposalReaders },
  // Withhold the private key. With enough keys, a reader could also open ballots that were replaced or withdrawn.
  TrusteeKeyReleased: {
    wire: 'governance.trustee-key-released.v1',
    visibility: proposalReaders,
    withheld: ['privateKey'],
  },
});

export const trusteeRejections = defineRejections({
  KeyNotUsable: [
    422,
    'ballots cannot be encrypted with this key',
    'Create a new X25519 key pair and submit its public key.',
  ],
  KeyUsedBefore: [
    409,
    'this key has already been submitted',
    'Releasing a key opens everything sealed with it, so create a new one for each vote.',
  ],
  NotTheTrustee: [
    403,
    'this is not your trustee key for this vote',
    'If you are one of its trustees, use the key you created for it.',
  ],
  KeyReleasedAlready: [409, 'you have already released this key', 'You do not need to do anything else.'],
});

export type TrusteeKey =
  | { readonly status: 'absent' }
  | (OfTrustee & { readonly status: 'brought' | 'released'; readonly privateKey?: string });

interface Context {
  readonly proposal: Proposal;
  readonly membership: Membership;
  /** How many of the vote's other keys have been released. */
  readonly released: number;
}

export const trusteeKeyDecider = decider<TrusteeEvent, TrusteeKey>()({
  name: 'trustee-key',
  initial: { status: 'absent' },
  decide: {
    BringTrusteeKey(
      { key }: BringTrusteeKey,
      state,
      { proposal, membership, actor }: Context & Act,
    ): Decision<TrusteeEvent> {
      if (!isMember(membership)) return refuse(communityRejections.MembersOnly());
      if (proposal.status === 'absent') return refuse(proposalRejections.NoSuchProposal());
      if (proposal.status !== 'deliberation')
        return refuse(proposalRejections.WrongPhase({ phase: proposal.status, needed: 'deliberation' }));
      if (state.status !== 'absent') return refuse(trusteeRejections.KeyUsedBefore());
      if (!isUsableKey(key)) return refuse(trusteeRejections.KeyNotUsable());
      return accept({
        type: 'TrusteeKeyBrought',
        data: { proposal: proposal.proposal, round: proposal.round + 1, trustee: actor, key },
      });
    },

    ReleaseTrusteeKey(
      { privateKey }: ReleaseTrusteeKey,
      state,
      { proposal, released, actor }: Context & Act,
    ): Decision<TrusteeEvent> {
      if (proposal.status === 'absent') return refuse(proposalRejections.NoSuchProposal());
      // Never record a private key before unsealing begins, even if it is sent by mistake.
      if (proposal.status !== 'unsealing')
        return refuse(proposalRejections.WrongPhase({ phase: proposal.status, needed: 'unsealing' }));
      const { threshold = 0, trustees = [] } = proposal.frozen?.sealing ?? {};
      if (state.status === 'absent' || state.trustee !== actor || !trustees.some(({ key }) => key === state.key))
        return refuse(trusteeRejections.NotTheTrustee());
      if (state.status === 'released') return refuse(trusteeRejections.KeyReleasedAlready());
      // Accept no keys beyond the threshold, so that the log shows exactly which keys opened the ballots.
      if (released >= threshold) return refuse(proposalRejections.WrongPhase({ phase: 'all keys released' }));
      const { round, trustee, key } = state;
      return accept({
        type: 'TrusteeKeyReleased',
        data: { proposal: proposal.proposal, round, trustee, key, privateKey, complete: released + 1 === threshold },
      });
    },
  },
  evolve(state: TrusteeKey, event: Recorded<TrusteeEvent>): TrusteeKey {
    if (event.type === 'TrusteeKeyBrought') return { status: 'brought', ...event.data };
    if (event.type !== 'TrusteeKeyReleased') return ignoreUnknown(state, event);
    return state.status === 'absent' ? state : { ...state, status: 'released', privateKey: event.data.privateKey };
  },
});

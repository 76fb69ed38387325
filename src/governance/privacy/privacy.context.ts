// Loads the state that the decisions in privacy.handlers.ts need.
import type { Load } from '#runtime';
import { voteKey } from '../voting/vote-key.ts';
import type { ExistingProposal, Proposal } from '../proposal-state/proposal.ts';
import type { FrozenTerms } from '../proposal-state/certificate.ts';
import { privacyRejections } from '../proposal-state/privacy.ts';
import { publicKeyOf, SERVICE_TRUSTEE, servicePrivateKey } from '../voting/sealing.ts';
import { BALLOTS_KEY, maxChoiceLength } from '../voting/secrecy.ts';
import { trusteeKeyDecider, trusteeKeyStream } from './trustee.ts';

/** The service's public key for a vote. */
export const serviceKeyFor = (id: string, round: number, load: Load): string =>
  publicKeyOf(servicePrivateKey(load.key(BALLOTS_KEY), voteKey(id, round)));

/**
 * The sealing settings for a vote on overriding a veto. The service is its only trustee: the earlier trustees' keys
 * cannot be reused, and the vote opens too soon to collect new ones.
 */
export function overrideVoteSealing(state: Proposal, load: Load): FrozenTerms['sealing'] {
  if (state.status === 'absent' || !state.frozen?.sealing) return undefined;
  const {
    proposal: id,
    round,
    frozen: {
      sealing: { release },
    },
  } = state;
  return {
    length: maxChoiceLength(undefined),
    threshold: 1,
    trustees: [{ trustee: SERVICE_TRUSTEE, key: serviceKeyFor(id, round + 1, load) }],
    release,
  };
}

/**
 * The released private keys for a vote, each with its trustee's index. Returns the service's key if it is the only
 * trustee.
 * @throws Rejection BallotsKeyNeeded if the service's key has changed, since every ballot would then look spoiled
 */
export function loadReleasedKeys(
  { proposal: id, round, frozen }: ExistingProposal,
  load: Load,
): (readonly [place: number, privateKey: string])[] {
  return (frozen?.sealing?.trustees ?? []).flatMap(({ trustee, key }, place) => {
    if (trustee === SERVICE_TRUSTEE) {
      const own = servicePrivateKey(load.key(BALLOTS_KEY), voteKey(id, round));
      if (publicKeyOf(own) !== key)
        throw privacyRejections.BallotsKeyNeeded({ why: 'the ballots are sealed for another key' });
      return [[place, own] as const];
    }
    const held = load(trusteeKeyDecider, trusteeKeyStream(key));
    return held.status === 'released' && held.privateKey !== undefined ? [[place, held.privateKey] as const] : [];
  });
}

/** Whether enough keys have been released to open the ballots. */
export const hasEnoughKeys = (state: ExistingProposal, load: Load): boolean =>
  loadReleasedKeys(state, load).length >= (state.frozen?.sealing?.threshold ?? Infinity);

// Chooses who can open a sealed vote's ballots: trustees who submitted keys, or the service. This is fixed at the
// freeze.
import { MAX_REQUIRED_TRUSTEES, USUAL_PRIVACY, type Rules } from '#community';
import { defineRejections, Rejection } from '#kernel';
import type { FreezeProposal } from '../proposals/proposal.commands.ts';
import type { ExistingProposal } from '../proposal-state/proposal.ts';
import { isElection } from '../proposal-state/measure.ts';
import { maxChoiceLength } from '../voting/secrecy.ts';
import type { TrusteeKey } from './trustee.ts';
import type { FrozenTerms } from '../proposal-state/certificate.ts';
import { SERVICE_TRUSTEE } from '../voting/sealing.ts';

const trusteesRejections = defineRejections({
  InvalidTrustees: [
    422,
    'this vote cannot use these trustees',
    'Only sealed votes have trustees, each with one key submitted for that vote. ' +
      'Require at least as many keys as the charter does, and name at least one spare trustee.',
  ],
});

export interface Sealers {
  /**
   * The trustee keys listed in the freeze command, by public key. Keys of people who are no longer members are left
   * out.
   */
  readonly brought: Readonly<Record<string, TrusteeKey>>;
  /** The service's public key for the vote that begins with this freeze. */
  readonly serviceKey: () => string;
}

type Asked = Pick<FreezeProposal, 'trusteeKeys' | 'threshold'>;
type Fixed = Pick<ExistingProposal, 'proposal' | 'round' | 'text'>;

/** The sealing settings to record at the freeze, or a rejection if the named trustees are not acceptable. */
export function buildSealingSettings(
  { proposal, round, text }: Fixed,
  { trusteeKeys, threshold: asked }: Asked,
  { privacy = USUAL_PRIVACY }: Rules,
  sealers: Sealers,
): NonNullable<FrozenTerms['sealing']> | Rejection {
  const { trustees: ruled, release } = privacy;
  // A vote that changes the rules does not need the charter's minimum number of trustees. Otherwise a charter that
  // demands more trustees than can be found could never be changed.
  const least = text.measure.kind === 'change-rules' ? 0 : Math.min(ruled, MAX_REQUIRED_TRUSTEES);
  const length = maxChoiceLength(isElection(text.measure) ? text.measure : undefined);
  const invalidTrustees = (fault: string): Rejection => trusteesRejections.InvalidTrustees({ fault });
  // Require an explicit list. Otherwise forgetting it would irreversibly make the service the only trustee.
  if (!trusteeKeys)
    return invalidTrustees(
      `say who opens it: the keys of ${Math.max(least, 2) + 1} trustees or more${least > 0 ? '' : ', or none ([]) for the service alone'}`,
    );
  if (trusteeKeys.length === 0 && least === 0 && asked === undefined)
    return { length, threshold: 1, trustees: [{ trustee: SERVICE_TRUSTEE, key: sealers.serviceKey() }], release };
  const threshold = asked ?? Math.max(least, 2, Math.floor(trusteeKeys.length / 2) + 1);
  if (threshold < least) return invalidTrustees(`the charter asks for ${least} trustees or more to open a sealed vote`);
  // Require a spare trustee. Otherwise one trustee could see who voted and then block the result by withholding their
  // key.
  if (threshold >= trusteeKeys.length)
    return invalidTrustees(
      `${threshold} trustees are to open it, and ${trusteeKeys.length} are named: it takes one more at the least, so that any one can be spared`,
    );
  const trustees = trusteeKeys.flatMap((key) => {
    const brought = sealers.brought[key];
    return brought?.status === 'brought' && brought.proposal === proposal && brought.round === round + 1
      ? [{ trustee: brought.trustee, key }]
      : [];
  });
  if (trustees.length < trusteeKeys.length)
    return invalidTrustees('a key was not brought for this vote, or by who is no member any more');
  if (new Set(trustees.map(({ trustee }) => trustee)).size < trustees.length)
    return invalidTrustees('two keys are one person’s');
  return { length, threshold, trustees, release };
}

/** Refuses trustee settings on a vote that is not sealed. */
export const checkNoTrustees = ({ trusteeKeys, threshold }: Asked): Rejection | undefined =>
  trusteeKeys?.length || threshold !== undefined
    ? trusteesRejections.InvalidTrustees({ fault: 'only a sealed vote has trustees' })
    : undefined;

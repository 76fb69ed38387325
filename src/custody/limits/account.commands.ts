// Commands that the service sends itself to update quota and share accounts. They have no routes.
import type { Quantity } from '#kernel';
import type { OfferEnds } from '../lot-state/lot.ts';

class OnTaking {
  /** Id of the party that receives the material. */
  readonly party!: string;
  readonly lot!: string;
  readonly transfer!: string;
}

export class ReserveTaking extends OnTaking {
  /** The amount being accepted. Defaults to the whole lot. */
  readonly quantity?: Quantity;
  /** What was sent but did not arrive. Only rations count it. */
  readonly shortfall?: Quantity;
  /** When it counts against a quota, if a keeper stated that time. */
  readonly countsAt?: string;
  /** When the quota began, if that was later. */
  readonly countsUntil?: string;
  /** The material has left already, so it counts even beyond the limit. */
  readonly isReported?: true;
  /**
   * The offer's terms for a one-step handover, whose offer is not in the log yet. `source` is the lot that the material
   * comes from.
   */
  readonly unoffered?: Pick<OfferEnds, 'to' | 'passes' | 'purpose'> & { readonly source: string };
}

export class SettleTaking extends OnTaking {}

export class NoteAttempt {
  readonly party!: string;
  readonly attempt!: string;
  readonly at!: string;
}

// What the service does with accounts, before and after something is taken over; no route takes these.
import type { Quantity } from '#kernel';
import type { OfferEnds } from '../lots/lot.ts';

class OnTaking {
  /** PartyId of who takes it over. */
  readonly party!: string;
  readonly lot!: string;
  readonly transfer!: string;
}

export class ReserveTaking extends OnTaking {
  /** What is being accepted; the whole lot by default. */
  readonly quantity?: Quantity;
  /** For a handover in one step, whose offer is not in the log yet. `source`: the lot that it comes from. */
  readonly unoffered?: Pick<OfferEnds, 'to' | 'passes' | 'purpose'> & { readonly source: string };
}

export class SettleTaking extends OnTaking {}

export class NoteAttempt {
  readonly party!: string;
  readonly attempt!: string;
  readonly at!: string;
}

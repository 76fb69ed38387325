// What the service does with accounts, before and after something is taken over; no route takes these.
import type { Quantity } from '../../kernel/index.ts';

class OnTaking {
  /** PartyId of who takes it over. */
  readonly party!: string;
  readonly lot!: string;
  readonly transfer!: string;
}

export class ReserveTaking extends OnTaking {
  /** What is being accepted; the whole lot by default. */
  readonly quantity?: Quantity;
}

export class SettleTaking extends OnTaking {}

export class NoteAttempt {
  readonly party!: string;
  readonly attempt!: string;
  readonly at!: string;
}

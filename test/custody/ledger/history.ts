// Histories of lots for the ledger's tests: real movements, without a service.
import { charter, membership } from '#community';
import type { Booking } from '#custody';
import { Movement } from '#custody/movements/movement.ts';
import { COMMAND, NOON } from '../../support/given.ts';

export const kg = (amount: number) => ({ amount: String(amount), unit: 'KGM' as const });

export class History extends Movement {
  constructor() {
    super(
      {
        actor: 'kim',
        commandId: COMMAND,
        now: NOON,
        newId: () => COMMAND,
        charter: charter.initial,
        membership: membership.initial,
      },
      [],
    );
  }

  /** Gives the position of the intake. The load's source has its name. */
  load(lot: string, amount: number, into?: string): number {
    const common = {
      material: 'glass',
      method: 'weighed',
      owner: 'us',
      custodian: 'us',
      location: 'Yard',
      model: 'segregated',
    } as const;
    this.add({ type: 'LotRegistered', data: { ...common, lot, provenance: lot, quantity: kg(amount) } });
    const position = this.events.length;
    if (into !== undefined) this.merge(lot, into);
    return position;
  }

  change(lot: string, cause: Booking['cause'], amount: number, more: Partial<Booking> = {}): number {
    this.book(lot, { cause, change: kg(amount), ...more });
    return this.events.length;
  }

  give(lot: string, to: string): void {
    const { material, owner, custodian: from } = this.lot(lot);
    this.add({
      type: 'OfferAccepted',
      data: { lot, material, owner, from, to, transfer: 'transfer', passes: 'ownership-and-custody' },
    });
  }
}

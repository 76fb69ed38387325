// Commands on neighbours.
import { IsUUID } from 'class-validator';
import type { Verdict } from '#history/proofs';
import { Doc, IsText } from '#validation';
import type { Bulletin } from './bulletin.ts';
import type { Checkpoint, Trouble } from './neighbour.events.ts';

/** What a steward sends. The service asks that address who is there, and makes an `AddNeighbour` of the answer. */
export class NeighbourAddress {
  @Doc('The address of any of the community’s pages. Without a scheme, HTTPS is assumed.')
  @IsText(2_000)
  readonly address!: string;
}

export class AddNeighbour {
  readonly address!: string;
  readonly name!: string;
  readonly publicKey!: string;
}

export class RemoveNeighbour {
  @Doc('The neighbour’s id.')
  @IsUUID()
  readonly neighbour!: string;
}

export interface Seen {
  readonly verdict: Verdict;
  readonly checkpoint: Checkpoint;
  /** The note that it was compared with. */
  readonly compared: string | undefined;
}

/** Only the service sends it. */
export class RecordNeighbourVisit {
  readonly neighbour!: string;
  readonly seen?: Seen | undefined;
  readonly bulletin?: Bulletin | undefined;
  readonly trouble?: Trouble | undefined;
}

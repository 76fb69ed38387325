import { IsUUID } from 'class-validator';
import type { Verdict } from '#history/proofs';
import { Doc, IsText, PublicText } from '#validation';
import type { Bulletin } from './bulletin.ts';
import type { Checkpoint, Trouble } from './neighbour.events.ts';

/**
 * A steward's request to add a neighbour. The service fetches the community's name and key from the address, and builds
 * an `AddNeighbour` command from them.
 */
export class NeighbourAddress {
  @Doc('The address of any of the community’s pages. Without a scheme, HTTPS is assumed.')
  @IsText(2_000)
  @PublicText()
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

export interface CheckpointCheck {
  readonly verdict: Verdict;
  readonly checkpoint: Checkpoint;
  /** The earlier signed note that the checkpoint was compared with. */
  readonly compared: string | undefined;
}

/** Records what the hourly check of a neighbour's site found. Only the service itself sends this command. */
export class RecordNeighbourVisit {
  readonly neighbour!: string;
  readonly seen?: CheckpointCheck | undefined;
  readonly bulletin?: Bulletin | undefined;
  readonly trouble?: Trouble | undefined;
}

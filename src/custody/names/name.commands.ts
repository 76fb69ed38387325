// Commands for correcting a material's name, a place's name or a load's source.
import { IsUUID } from 'class-validator';
import { Doc, IsText, PublicText } from '#validation';
import { IsMaterialCode } from '../lot-state/material-code.commands.ts';

export class RenameMaterial {
  @IsMaterialCode()
  readonly material!: string;

  @Doc('The correct name. The material’s code stays the same.')
  @IsText(200)
  @PublicText()
  readonly name!: string;
}

export class RenamePlace {
  @Doc('The place’s id.')
  @IsUUID()
  readonly place!: string;

  @Doc('The correct name.')
  @IsText(200)
  readonly name!: string;
}

export class CorrectSource {
  @IsUUID()
  readonly lot!: string;

  @Doc('Where the load actually came from.')
  @IsText(1000)
  readonly provenance!: string;
}

/** Sent by the service once two entries of a party are joined. */
export class CarryOverTakings {
  readonly party!: string;
  readonly double!: string;
  /** The log position at which the two were joined. */
  readonly joinedAt!: number;
}

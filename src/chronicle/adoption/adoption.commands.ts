// The request for adopting another community's protocol: its file, and which of our materials and parties replace
// theirs. The request saves nothing. The resulting draft is saved with `DraftProposal`.
import { Equals, IsIn, IsObject, IsUUID, Matches as HasPattern } from 'class-validator';
import { PARTY_KINDS, type Clause, type PartyKind } from '#community';
import { IsWasteCode } from '#custody/lots/material.commands.ts';
import { CLAUSES, CODE } from '#governance/proposal-state/clause.commands.ts';
import { StatedOrigin } from '#governance/proposals/measure.commands.ts';
import { MAX_REFERENCES } from '#governance';
import { Doc, IsText, ListOf, ListOfKinds, Nested, Optional } from '#validation';
import type { Match, Matches } from './matching.ts';
import { FORMAT, type FileMaterial, type FileParty, type ProtocolFile } from './protocol-file.ts';

const IsCode = (): PropertyDecorator =>
  HasPattern(CODE, { message: '$property must be up to 64 lower-case letters, digits and hyphens' });

export class StatedFileMaterial implements FileMaterial {
  @Doc('The material’s code in the clauses.')
  @IsCode()
  readonly material!: string;

  @Doc('Its name in that community’s catalogue.')
  @IsText(200)
  readonly name!: string;

  @Doc('Its code in the European List of Waste, if it has one.')
  @Optional()
  @IsWasteCode()
  readonly wasteCode?: string;
}

export class StatedFileParty implements FileParty {
  @Doc('A placeholder for the party in the clauses. It is not the party’s real id.')
  @IsUUID()
  readonly party!: string;

  @Doc('The kind of party.')
  @IsIn(PARTY_KINDS)
  readonly kind!: PartyKind;

  @Doc('Given only where the names of outside parties are public, and never for a facility.')
  @Optional()
  @IsText(200)
  readonly name?: string;
}

export class StatedProtocolFile implements ProtocolFile {
  @Doc('The file’s format and version.')
  @Equals(FORMAT)
  readonly format!: typeof FORMAT;

  @Doc('Where the file comes from. This becomes the origin of the adopted protocol.')
  @Nested(() => StatedOrigin)
  readonly source!: StatedOrigin;

  @Doc('The protocol’s title.')
  @IsText(200)
  readonly title!: string;

  @Doc('Its text and reasons.')
  @IsText(50_000)
  readonly prose!: string;

  @Doc('The clauses that the service enforces.')
  @ListOfKinds(CLAUSES, 100)
  readonly clauses!: readonly Clause[];

  @Doc('The materials that the clauses name.')
  @ListOf(() => StatedFileMaterial, MAX_REFERENCES)
  readonly materials!: readonly StatedFileMaterial[];

  @Doc('The parties that the clauses name.')
  @ListOf(() => StatedFileParty, MAX_REFERENCES)
  readonly parties!: readonly StatedFileParty[];

  @Doc('How the protocol has fared there. None of it is carried over, not even an expiry date.')
  @Optional()
  @IsObject()
  readonly record?: object;
}

export class MaterialMatch implements Match {
  @Doc('The material’s code in the file.')
  @IsCode()
  readonly theirs!: string;

  @Doc('The code of the material in your catalogue that replaces it. Omit it to leave the material out.')
  @Optional()
  @IsCode()
  readonly ours?: string;
}

export class PartyMatch implements Match {
  @Doc('The party’s id in the file.')
  @IsUUID()
  readonly theirs!: string;

  @Doc('The id of the party in your community that replaces it. Omit it to leave the party out.')
  @Optional()
  @IsUUID()
  readonly ours?: string;
}

export class MatchProtocol implements Matches {
  @Doc('The other community’s protocol file, or a model protocol.')
  @Nested(() => StatedProtocolFile)
  readonly file!: StatedProtocolFile;

  @Doc('One match for each material that the clauses name.')
  @Optional()
  @ListOf(() => MaterialMatch, MAX_REFERENCES)
  readonly materials: readonly MaterialMatch[] = [];

  @Doc('One match for each party that the clauses name outside a mandate.')
  @Optional()
  @ListOf(() => PartyMatch, MAX_REFERENCES)
  readonly parties: readonly PartyMatch[] = [];
}

// Commands for the reports that clauses require.
import { IsUUID, Matches } from 'class-validator';
import { Doc, IsText } from '#validation';
import { MATERIAL_CODE } from '../lot-state/material-code.commands.ts';

const CODE = { message: '$property must be up to 64 lower-case letters, digits and hyphens' };

export class FileReport {
  @Doc('Id of the reporting party: a registered party, or yourself.')
  @IsUUID()
  readonly party!: string;

  @Doc('Code of the protocol that requires the report.')
  @Matches(MATERIAL_CODE, CODE)
  readonly protocol!: string;

  @Matches(MATERIAL_CODE, CODE)
  readonly clause!: string;

  @Doc('The text of the report.')
  @IsText(10_000)
  readonly statement!: string;
}

/** The fields of the report commands that the service sends itself. These commands have no routes. */
class OnDuty {
  readonly party!: string;
  readonly protocol!: string;
  readonly clause!: string;
}

export class OweReport extends OnDuty {}

export class DueReport extends OnDuty {}

export class JudgeReport extends OnDuty {}

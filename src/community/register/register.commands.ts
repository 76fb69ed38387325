// Commands for importing a register of residents. Those without a route are sent by the upload code or by a process.
import { IsBoolean, IsUUID } from 'class-validator';
import { Personal, type Encrypted } from '#runtime';
import { Doc, IsText, Optional } from '#validation';
import type { ColumnLayout } from '../sheets/index.ts';
import type { NamedPerson, StagedRow } from './register.ts';

/** The service builds this from the file. No client supplies its fields. */
export class BeginImport {
  readonly digest!: string;
  readonly layout?: ColumnLayout;
  readonly charset?: string;
  readonly skipped?: number;
}

export class AddByName {
  @Doc('The person’s name. Stored encrypted.')
  @IsText(100)
  readonly name!: string;

  @Doc('Confirms that this is not the member or applicant who has the same name.')
  @Optional()
  @IsBoolean()
  readonly somebodyElse?: boolean;
}

/** The service builds this from `AddByName`, with an id for the person. */
export class ProposePerson {
  readonly person!: string;

  @Personal({ about: 'person' })
  readonly name!: Encrypted;

  /** The rest of a list. Each name is already encrypted under its own person's key. */
  readonly others?: NamedPerson['others'];
  readonly returning?: NamedPerson['returning'];
}

class OnImport {
  @IsUUID()
  readonly import!: string;
}

export class StageRows extends OnImport {
  readonly part!: number;
  readonly rows!: readonly StagedRow[];
}

export class ProposeImport extends OnImport {
  readonly persons!: number;
  readonly parts!: number;
  readonly renamed?: number;
  readonly missing?: number;
}

export class ConfirmImport extends OnImport {}

export class RejectImport extends OnImport {
  @Doc('Why the import is rejected. All members can read this.')
  @IsText(2_000)
  readonly reason!: string;
}

export class EnterMembers extends OnImport {}

import { IsIn } from 'class-validator';
import { Doc, IsSha256, IsText, PublicText } from '#validation';
import { CONSENTS, type Consent, type MediumFile } from './media.events.ts';

/** Sent by the service once an upload is stored. */
export class AddMedium {
  readonly medium!: string;
  readonly file!: MediumFile;
}

class OnMedium {
  @Doc('The SHA-256 hash of the published file, in hex.')
  @IsSha256()
  readonly medium!: string;
}

export class DescribeMedium extends OnMedium {
  @Doc('What is seen or heard, for people who cannot see or hear it.')
  @IsText(2_000)
  @PublicText('picture')
  readonly description!: string;

  @Doc(
    '`agreed`: everybody who can be recognised agreed, after being told that published copies cannot be taken ' +
      'back. `nobody`: nobody can be recognised.',
  )
  @IsIn(CONSENTS)
  readonly consent!: Consent;
}

export class WithdrawMedium extends OnMedium {
  @Doc('The code at the end of the withdrawal link.')
  @IsText(100)
  readonly code!: string;
}

import { IsISO8601, IsUUID, Matches } from 'class-validator';
import { Doc, IsText, NeedsPin, Optional, WithoutSpaces } from '#validation';

export class SignIn {
  @Doc('Your id.')
  @IsUUID()
  readonly person!: string;

  @Doc('A name for the device, such as "Firefox on Android".')
  @Optional()
  @IsText(100)
  readonly device?: string;
}

/** Signs in with a link that was sent, printed or shown to the person. The link works once, and expires. */
export class SignInByLink extends SignIn {
  @IsUUID()
  readonly link!: string;

  @IsISO8601({ strict: true })
  readonly until!: string;

  /** The link's secret code. */
  @Matches(/^[A-Za-z0-9_-]{43}$/, { message: 'code must be the 43 characters at the end of the link' })
  @WithoutSpaces()
  readonly code!: string;
}

/** Extends a browser's sign-in. Sent by the service while the browser is in use. */
export class RenewSignIn {
  @IsUUID()
  readonly person!: string;

  @IsUUID()
  readonly signIn!: string;
}

/** Signs out one of the sender's own browsers. */
@NeedsPin('signOut')
export class SignOut {
  @IsUUID()
  readonly signIn!: string;
}

// The commands of a shared phone. The service fills them in from the browser's cookie, so the API has no route for them.
import { NeedsPin } from '#validation';

class OnSignIn {
  readonly phone!: string;
  readonly signIn!: string;
}

/** Puts a sign-in behind a PIN. */
export class SharePhone extends OnSignIn {
  readonly signedInAs!: string;
  readonly pinHash!: string;
  readonly isOwner!: boolean;
}

export class EnterPin extends OnSignIn {
  readonly pinHash!: string;
  readonly pinRound!: number;
}

export class LockPhone {
  readonly phone!: string;
  /** Only this unlock is ended, so a late request cannot lock the next person out. */
  readonly unlock!: string;
}

@NeedsPin('settings')
export class ChangePin extends OnSignIn {
  readonly pinHash!: string;
}

@NeedsPin('settings')
export class ChangePhoneOwner extends OnSignIn {
  readonly isOwner!: boolean;
}

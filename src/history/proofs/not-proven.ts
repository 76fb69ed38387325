// The error for a proof that fails verification. Its message is for the command line; pages translate its `flaw`.

export type Flaw =
  /** The public key supplied for the check is not a valid key. */
  | 'no-key'
  | 'malformed'
  /** Signed, but not with the given key. */
  | 'other-key'
  /** Changed after it was signed. */
  | 'bad-signature'
  /** The hashes do not lead to the signed root. */
  | 'not-in-history';

export class NotProven extends Error {
  readonly flaw: Flaw;

  constructor(flaw: Flaw, message: string) {
    super(message);
    this.name = 'NotProven';
    this.flaw = flaw;
  }
}

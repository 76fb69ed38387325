// Why a proof is refused. The message is for a terminal; pages translate the reason.

export type Flaw =
  /** The key that the checker was given is not a key. */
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

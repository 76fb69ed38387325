// Mail (port): letters of plain text to one recipient each, handed to a transport at least once.

export interface Letter {
  /** The same for the same letter sent again, so that a mailbox can tell: letters, digits, `.` and `-`. */
  readonly id: string;
  /** One mail address. */
  readonly to: string;
  readonly subject: string;
  readonly text: string;
  /** BCP 47 */
  readonly language: string;
  /** URL that ends such letters when something is posted there (RFC 8058); absent: one cannot do without them. */
  readonly unsubscribe?: string;
}

/** `cause`: the server's status, like `550 5.1.1`, without its words: those may repeat the address. */
export type Delivery =
  /** The transport has taken it over. */
  | { readonly outcome: 'sent' }
  /** There is no such mailbox: there is no use in trying again. */
  | { readonly outcome: 'refused'; readonly cause: string }
  /** Not now: the mailbox is full, or the server asks to come again, or takes nothing like this. */
  | { readonly outcome: 'deferred'; readonly cause: string };

export interface Mail {
  /** What records call it by. */
  readonly kind: 'smtp' | 'file';
  /** @throws MailUnavailable when nothing can be sent to anybody now */
  send(letter: Letter): Promise<Delivery>;
  /** Whether letters can be sent at all: tells an outage from a letter that makes trouble. */
  works(): Promise<boolean>;
  close(): void;
}

/** The transport cannot be used: no connection, no access, no disk. Says no mail address and no secret. */
export class MailUnavailable extends Error {
  constructor(cause: string) {
    super(`no mail can be sent: ${cause}`);
    this.name = 'MailUnavailable';
  }
}

/** Whether an enhanced status code (RFC 3463) proves that a mailbox is gone. 5.1.7 and 5.1.8 are about the sender's. */
export const provesNoMailbox = (status: string): boolean => /^5\.(1\.(?![78]$)\d+|2\.1)$/.test(status);

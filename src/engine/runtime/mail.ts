// The interface for sending mail. Each letter is plain text, has one recipient, and is handed to a transport at least
// once.

export interface Letter {
  /** Stays the same on a resend, so that a mailbox can spot duplicates. May contain letters, digits, `.` and `-`. */
  readonly id: string;
  /** One mail address. */
  readonly to: string;
  readonly subject: string;
  readonly text: string;
  /** A BCP 47 language tag, such as `en`. */
  readonly language: string;
  /** The one-click unsubscribe URL (RFC 8058). Omitted for letters that people cannot opt out of. */
  readonly unsubscribe?: string;
}

/**
 * The result of sending one letter. `cause` is the server's status code, such as `550 5.1.1`. The server's message is
 * left out because it may contain the address.
 */
export type Delivery =
  /** The transport accepted the letter. */
  | { readonly outcome: 'sent' }
  /** The mailbox does not exist, so retrying is pointless. */
  | { readonly outcome: 'refused'; readonly cause: string }
  /** Retry later: the mailbox is full, or the server is busy or rejects this kind of letter. */
  | {
      readonly outcome: 'deferred';
      readonly cause: string;
      /** Set if the server refused the text, or named the sender. It may then refuse everybody's. */
      readonly mayBeGeneral?: true;
    };

export interface Mail {
  /** The transport's name, as recorded in events. */
  readonly kind: 'smtp' | 'file';
  /** @throws MailUnavailable when nothing can be sent to anybody now */
  send(letter: Letter): Promise<Delivery>;
  /** Whether any mail can be sent. Distinguishes an outage from a problem with one letter. */
  works(): Promise<boolean>;
  close(): void;
}

/** The transport is down: no connection, no access or no disk. The message never contains an address or a secret. */
export class MailUnavailable extends Error {
  constructor(cause: string) {
    super(`no mail can be sent: ${cause}`);
    this.name = 'MailUnavailable';
  }
}

/** The server works, but takes no letter from our `from` address. */
export class SenderRefused extends MailUnavailable {}

/**
 * The enhanced status codes (RFC 3463, 7505) that prove a mailbox gone: no such mailbox or domain, an invalid address, and
 * a mailbox that has moved. Providers use others in 5.1 for the sender's own trouble. 5.2.1 should mean a disabled
 * mailbox, but Gmail also sends it when somebody gets too many emails at once.
 */
const MAILBOX_GONE: readonly string[] = ['5.1.1', '5.1.2', '5.1.3', '5.1.6', '5.1.10'];

export const provesNoMailbox = (status: string): boolean => MAILBOX_GONE.includes(status);

// Tells an outage of mail from trouble with one mailbox. During an outage, emails wait and use up none of their retries.
import { MailUnavailable, SenderRefused, type Delivery, type Mail } from '#runtime';

export type Attempt = Delivery | { readonly outcome: 'unavailable'; readonly error: MailUnavailable };

/** The enhanced status codes (RFC 3463) that are about a mailbox, and our own reasons not to try an address. */
const ABOUT_ONE_MAILBOX = /^(\D|\d+ \d\.2\.)/;

/** A refusal of one person's address says nothing about the others. A refusal of the text does. */
function findCommonRefusal(attempts: readonly Attempt[]): MailUnavailable | undefined {
  const refusals = attempts.flatMap((one) =>
    one.outcome === 'deferred' && !ABOUT_ONE_MAILBOX.test(one.cause) ? one : [],
  );
  const [first] = refusals;
  if (!first || refusals.length < attempts.length || (refusals.length === 1 && !first.isAfterText)) return undefined;
  return new MailUnavailable(
    `the server refuses every email (${first.cause}); check from= in the mail URL, and the account`,
  );
}

export class MailOutage {
  /** Set until the server next takes an email. */
  cause: MailUnavailable | undefined;
  private hasSent = false;
  private readonly mail: Pick<Mail, 'works'>;

  constructor(mail: Pick<Mail, 'works'>) {
    this.mail = mail;
  }

  noteSent(): void {
    this.cause = undefined;
    this.hasSent = true;
  }

  /**
   * Takes note of a batch, and says why it must wait, if it must. Refused first tries do not wait, so that they cannot
   * hold up the people after them.
   * @param isFirst whether these are the first emails of their notice
   */
  async judge(attempts: readonly Attempt[], isFirst: boolean, isRetry: boolean): Promise<MailUnavailable | undefined> {
    const [first] = attempts;
    if (attempts.some(({ outcome }) => outcome === 'sent')) this.noteSent();
    if (first?.outcome === 'unavailable' && attempts.every(({ outcome }) => outcome === 'unavailable'))
      return first.error instanceof SenderRefused || !(await this.mail.works())
        ? (this.cause = first.error)
        : undefined;
    // A retry goes only to those who were refused before, so it proves little, unless we know nothing else.
    if (isRetry ? !this.hasSent : isFirst) this.cause = findCommonRefusal(attempts) ?? this.cause;
    return isRetry && first && attempts.every(({ outcome }) => outcome === 'deferred') ? this.cause : undefined;
  }
}

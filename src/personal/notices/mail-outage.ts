// Tells an outage of mail from trouble with one mailbox. During an outage, emails wait and use up none of their retries.
import { MailUnavailable, SenderRefused, type Delivery, type Mail } from '#runtime';

export type Attempt = Delivery | { readonly outcome: 'unavailable'; readonly error: MailUnavailable };

/** The enhanced status codes (RFC 3463) that are about one recipient, and our own reasons not to try an address. */
const ABOUT_ONE_MAILBOX = /^(\D|\d+ \d\.(2\.\d+|1\.[123])$)/;

type Refusal = Extract<Delivery, { outcome: 'deferred' }>;

/** `first`: nobody has got this notice yet. `later`: some have. `retry`: these people were refused before. */
type Stage = 'first' | 'later' | 'retry';

const listRefusals = (attempts: readonly Attempt[]): Refusal[] =>
  attempts.flatMap((one) =>
    one.outcome === 'deferred' && (one.mayBeGeneral || !ABOUT_ONE_MAILBOX.test(one.cause)) ? one : [],
  );

/** How many refusals with the same cause show an outage. Fewer may be trouble with those people's addresses. */
function countNeeded({ mayBeGeneral }: Refusal, stage: Stage): number {
  if (mayBeGeneral) return stage === 'first' ? 1 : 2;
  return stage === 'retry' ? Infinity : 2;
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
   */
  async judge(attempts: readonly Attempt[], stage: Stage): Promise<MailUnavailable | undefined> {
    if (attempts.some(({ outcome }) => outcome === 'sent')) return void this.noteSent();
    const error = attempts.find((one) => one.outcome === 'unavailable')?.error;
    if (error && (error instanceof SenderRefused || !(await this.mail.works()))) {
      this.cause = error;
      return error;
    }
    const refusals = listRefusals(attempts);
    // After a restart, retries may be all that we know of the server.
    const known = this.hasSent ? stage : 'first';
    const common = refusals.find(
      (one) => refusals.filter(({ cause }) => cause === one.cause).length >= countNeeded(one, known),
    );
    if (common)
      this.cause = new MailUnavailable(
        `the server refuses every email (${common.cause}); check from= in the mail URL, and the account`,
      );
    return stage === 'retry' && refusals.length > 0 ? this.cause : undefined;
  }
}

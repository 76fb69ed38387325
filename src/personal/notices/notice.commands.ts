// Commands that record the delivery of notices. Only `ReturnLetter` has a route.
import { Matches } from 'class-validator';
import type { Instant } from '#kernel';
import type { MailTransport, NoticeEvent, NoticeKind } from './notice.ts';
import { Doc } from '#validation';

export class RecordNotice {
  readonly notice!: string;
  readonly kind!: NoticeKind;
  readonly subject!: string;
  readonly by!: MailTransport;
  /** How many emails were sent. */
  readonly sent!: number;
  /** Each person notified, with the id of their email. */
  readonly served!: readonly { readonly person: string; readonly letter: string }[];
  readonly failed!: readonly { readonly person: string; readonly cause: string; readonly contact?: string }[];
  /** For a notice to all members, how many have no working address. */
  readonly unaddressed?: number;
  readonly rest!: Extract<NoticeEvent, { type: 'NoticesSent' }>['data']['rest'];
}

/** Records that an email bounced. */
export class RecordReturn {
  readonly notice!: string;
  readonly kind!: NoticeKind;
  readonly subject!: string;
  readonly person!: string;
  readonly contact!: string;
  readonly cause!: string;
  /** Whether the bounce's status code proves that the mailbox does not exist. */
  readonly isGone!: boolean;
}

export class ReturnLetter {
  @Doc('The Message-ID of the email, as quoted in the bounce.')
  @Matches(/^<?[a-z-]{1,32}-[0-9a-f]{12}\.[\w-]{22}(@[^\s<>@]{1,255}>?)?$/)
  readonly letter!: string;

  @Doc('The mail server’s enhanced status code, such as 5.1.1.')
  @Matches(/^5\.\d{1,3}\.\d{1,3}$/)
  readonly status!: string;
}

export class HoldPost {
  /** The id of the process that wants the lease. It changes whenever a replica restarts. */
  readonly by!: string;
  readonly until!: Instant;
}

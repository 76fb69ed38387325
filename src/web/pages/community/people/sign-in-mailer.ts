// Emails a sign-in link to each person who has confirmed the given address. The requester never learns whose address it
// is.
import { Injectable } from '@nestjs/common';
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { readCommunity, communityView, CONTACT_KEY, pickNoticeLanguage, signInPath, type SignInLink } from '#community';
import { Post, PublicUrl, Secrets, ServiceClock, Views } from '#http';
import { after, formatDeadlineInWords, instantOf, SIGN_IN_KEY } from '#kernel';
import { Mailboxes, noticesView, composeSignInEmail } from '#personal/notices';
import { MailUnavailable, type Letter } from '#runtime';
import { returnToQuery } from './account.ts';

/** How long a sign-in link stays valid, whether it is emailed or passed to another device. */
const SIGN_IN_LINK_LIFETIME = { minutes: 10 };

/**
 * Delays in ms before retrying an email that the mail server deferred, for example because of greylisting. There are
 * only two retries, because the link would expire before a later one.
 */
const RETRY_DELAYS_MS = [30_000, 120_000];

@Injectable()
export class SignInMailer {
  private readonly mailboxes: Mailboxes;

  constructor(
    private readonly views: Views,
    private readonly secrets: Secrets,
    private readonly post: Post,
    private readonly site: PublicUrl,
    private readonly clock: ServiceClock,
  ) {
    this.mailboxes = new Mailboxes(
      (sealed) => secrets.open(sealed),
      () => secrets.key(CONTACT_KEY),
    );
  }

  /** Creates a sign-in link that is valid for ten minutes. */
  createLink(person: string): SignInLink {
    return { person, link: randomUUID(), until: after(instantOf(this.clock.now()), SIGN_IN_LINK_LIFETIME) };
  }

  buildLinkPath(link: SignInLink): string {
    return signInPath(this.secrets.key(SIGN_IN_KEY), link);
  }

  /** The key for rate-limiting the sign-in emails sent to this address. */
  rateLimitKeyOf(address: string): string {
    return this.mailboxes.hashAddress(address);
  }

  /** @param wanted the page to open after signing in */
  async sendLinkTo(address: string, wanted?: string): Promise<void> {
    const { tables } = await this.views.read(noticesView);
    const owners = await this.mailboxes.findAddressOwners(address, tables);
    await Promise.all(owners.map(async (person) => this.deliver(await this.composeLetter(person, wanted))));
  }

  /**
   * Writes the sign-in email. It goes to the person's stored address, not the one that was typed in. The link uses the
   * service's configured URL, because a request's Host header could be forged.
   */
  private async composeLetter(person: string, wanted?: string): Promise<Letter | undefined> {
    const [
      {
        tables: { contact },
      },
      { tables: people },
    ] = await Promise.all([this.views.read(noticesView), this.views.read(communityView)]);
    const row = contact.get(person);
    const community = readCommunity(people);
    const known = people.person.get(person);
    const to = row?.address ? this.secrets.open(row.address) : undefined;
    if (to === undefined || !community || !known) return undefined;
    const language = pickNoticeLanguage(row?.language ?? null, community.language);
    const link = this.createLink(person);
    const until = `${formatDeadlineInWords(link.until, community.timeZone, language)} (${community.timeZone})`;
    const said = composeSignInEmail(language, {
      community: community.name,
      name: this.secrets.open(known.name) ?? '',
      url: this.site.url + this.buildLinkPath(link).replace('#', `${returnToQuery(wanted)}#`),
      until,
    });
    return { id: `sign-in-${link.link}`, to, language, ...said };
  }

  private async deliver(letter: Letter | undefined): Promise<void> {
    if (!letter) return;
    for (const wait of [...RETRY_DELAYS_MS, 0]) {
      const { outcome } = await this.post.send(letter).catch(deferIfMailUnavailable);
      if (outcome !== 'deferred' || wait === 0) return;
      await sleep(wait, undefined, { ref: false });
    }
  }
}

function deferIfMailUnavailable(error: unknown): { readonly outcome: 'deferred' } {
  if (!(error instanceof MailUnavailable)) throw error;
  return { outcome: 'deferred' };
}

// The routes for unsubscribing from notices without signing in.
import { randomUUID } from 'node:crypto';
import { Controller, Get, HttpCode, Post } from '@nestjs/common';
import { readCommunity, communityView, CONTACT_KEY, pickNoticeLanguage, OPTIONAL_NOTICES } from '#community';
import { ChooseNotices } from '#community/people/contact.commands.ts';
import {
  Answers,
  answer,
  assetPath,
  Commands,
  Describes,
  FileContent,
  IgnoresBody,
  LogReader,
  notFound,
  PathId,
  Public,
  Secrets,
  Views,
} from '#http';
import type { Language } from '#messages';
import { noticesView } from './notices.view.ts';
import { verifyUnsubscribeToken, renderUnsubscribePage } from './unsubscribing.ts';

const RECEIPT = 'The code in the email’s unsubscribe link.';
const PAGE = 'text/html; charset=utf-8';

interface Reader {
  readonly person: string;
  readonly language: Language;
  /** The language that the person chose, or null to use the community's. */
  readonly chosen: Language | null;
  readonly isUnsubscribed: boolean;
  readonly position: number;
}

@Controller('unsubscriptions')
export class UnsubscriptionController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly secrets: Secrets,
    private readonly log: LogReader,
  ) {}

  @Get(':receipt')
  @Public()
  @Describes(
    'Get the unsubscribe page',
    'Emails link to this page. Nothing changes until the reader presses its button.',
  )
  @Answers({ type: 'string' }, 'one', { mediaType: 'text/html' })
  async ask(@PathId('receipt', RECEIPT) receipt: string) {
    const { language, position } = await this.findUnsubscriber(receipt);
    return answer(position, renderUnsubscribePage(language, false, assetPath('style.css')), PAGE);
  }

  @Post(':receipt')
  @HttpCode(200)
  @Public()
  @IgnoresBody()
  @Describes(
    'Unsubscribe from optional notices',
    'Supports one-click unsubscribe (RFC 8058). The body is ignored. Binding notices are still sent.',
  )
  @Answers({ type: 'string' }, 'one', { mediaType: 'text/html' })
  async leave(@PathId('receipt', RECEIPT) receipt: string, @FileContent() { content }: FileContent) {
    content.resume();
    const { person, language, chosen, isUnsubscribed, position } = await this.findUnsubscriber(receipt);
    const command = Object.assign(new ChooseNotices(), {
      off: OPTIONAL_NOTICES,
      ...(chosen === null ? {} : { language: chosen }),
    });
    // The command's id is not derived from the link, which must work again after notices were turned back on.
    const done = isUnsubscribed
      ? { position }
      : await this.commands.run(command, { actor: person, commandId: randomUUID() });
    return answer(done.position, renderUnsubscribePage(language, true, assetPath('style.css')), PAGE);
  }

  private async findUnsubscriber(receipt: string): Promise<Reader> {
    const { position } = this.log.head();
    const [{ tables }, community] = await Promise.all([
      this.views.read(noticesView, { waitFor: position }),
      this.views.read(communityView, { waitFor: position }),
    ]);
    const contact =
      verifyUnsubscribeToken(this.secrets.key(CONTACT_KEY), receipt) ?? notFound('letter', 'of this address');
    // The link stops working once its address has been replaced or removed.
    const row = tables.contact.list({ where: { contact }, limit: 1 }).rows[0] ?? notFound('letter', 'of this address');
    return {
      person: row.key,
      language: pickNoticeLanguage(row.language, readCommunity(community.tables)?.language ?? null),
      chosen: row.language,
      isUnsubscribed: OPTIONAL_NOTICES.every((kind) => row.off.includes(kind)),
      position,
    };
  }
}

// Routes for a person's own address and notice settings, and for stewards to see who was not reached.
import { Controller, Delete, Get, Post, Put } from '@nestjs/common';
import { IsIn } from 'class-validator';
import { BINDING_NOTICES, OPTIONAL_NOTICES, type Somebody } from '#community';
import type { Viewer } from '#kernel';
import { ChooseNotices, ConfirmContact, EnterContact, WithdrawContact } from '#community/people/contact.commands.ts';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  ForOperator,
  ForRoles,
  Listing,
  listOf,
  LogReader,
  notFound,
  objectOf,
  Paging,
  Reading,
  Rejects,
  rowOf,
  Secrets,
  Viewing,
  Views,
} from '#http';
import { Disclosures } from '#community/people/disclosures.service.ts';
import { LANGUAGES } from '#messages';
import { provesNoMailbox, toListOptions } from '#runtime';
import { Doc, Optional } from '#validation';
import { RecordReturn, ReturnLetter } from './notice.commands.ts';
import { ENDINGS } from './notice.ts';
import {
  readOwnNotices,
  listRecordedNotices,
  findBouncedLetter,
  CONTACT_PROPERTIES,
  type MyNotices,
} from './notices.queries.ts';
import { noticesView, SERVICE_STATES } from './notices.view.ts';

const KINDS = [...BINDING_NOTICES, ...OPTIONAL_NOTICES, ...ENDINGS, 'gathering-moved', 'confirmation'];

const service = rowOf(noticesView.tables.service, {
  kind: { enum: KINDS, description: 'The kind of notice.' },
  subject: 'Id of the notice’s subject, such as a proposal.',
  state: { enum: SERVICE_STATES, description: 'The delivery status.' },
  cause: 'Why it did not arrive: `NoAddress`, `AddressRefused`, `Unavailable`, or the status that a mail server gave.',
  by: { enum: ['smtp', 'file'], description: 'Whether it went out by SMTP or was written to a file.' },
  letter: 'The part of its Message-ID before the @.',
  person: 'The recipient’s id.',
  at: 'When the delivery status was recorded.',
  key: '`<notice id>/<person id>`.',
});
const mine = objectOf<MyNotices>({
  ...CONTACT_PROPERTIES,
  language: {
    type: ['string', 'null'],
    enum: [...LANGUAGES, null],
    description: 'The language you chose for notices; null for the default.',
  },
  off: { ...listOf({ type: 'string', enum: OPTIONAL_NOTICES }), description: 'The notices you have turned off.' },
  optional: { ...listOf({ type: 'string', enum: OPTIONAL_NOTICES }), description: 'The notices you can turn off.' },
  binding: {
    ...listOf({ type: 'string', enum: BINDING_NOTICES }),
    description: 'The notices you cannot turn off, because a decision’s validity depends on them.',
  },
  onRecord: { ...listOf(service), description: 'Your latest individually recorded notices.' },
});

class NoticeFilter extends Paging {
  @Doc('Only notices with this delivery status.')
  @Optional()
  @IsIn(SERVICE_STATES)
  readonly state?: (typeof SERVICE_STATES)[number];
}

@Controller()
export class NoticesController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly secrets: Secrets,
    private readonly log: LogReader,
    private readonly disclosures: Disclosures,
  ) {}

  @Get('my-page/notices')
  @ForLinkedPersons()
  @Describes('Get your email address and notice settings', 'The address is stored encrypted and shown only to you.')
  @Answers('NoticeSettings', mine)
  async mine(@Reading() at: Reading, @Viewing() { person }: Somebody) {
    const { position, tables } = await this.views.read(noticesView, at);
    return answer(position, readOwnNotices(tables, this.secrets, person));
  }

  @Put('my-page/notices')
  @ForLinkedPersons()
  @Describes('Choose which notices you get, and their language', 'Binding notices cannot be turned off.')
  choose(@Command(ChooseNotices) command: ChooseNotices, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put('my-page/contact')
  @ForLinkedPersons()
  @Describes(
    'Set your email address',
    'Confirm it within seven days with the code sent to it. Your previous address stays in use until then.',
  )
  @Creates()
  @Rejects('TooManyAddresses')
  enter(@Command(EnterContact) command: EnterContact, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('my-page/contact/confirmation')
  @ForLinkedPersons()
  @Describes('Confirm your email address with its code')
  @Rejects('NothingToConfirm', 'WrongCode')
  confirm(@Command(ConfirmContact) command: ConfirmContact, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete('my-page/contact')
  @ForLinkedPersons()
  @Describes('Remove your email address', 'You get no more email.')
  @Rejects('NoContact')
  withdraw(@Command(WithdrawContact) command: WithdrawContact, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('notices/returns')
  @ForOperator()
  @Describes(
    'Report a bounced email',
    'The notice is recorded as undelivered, which its recipient can see. After status 5.1.1, 5.1.2, 5.1.3, 5.1.6 or 5.1.10, nothing more is sent to the address.',
  )
  @Rejects('ReturnedBefore', 'NotFound')
  async returned(@Command(ReturnLetter) { letter, status }: ReturnLetter, @Acting() acting: Acting) {
    const { tables } = await this.views.read(noticesView, { waitFor: this.log.head().position });
    const found = findBouncedLetter(tables, letter) ?? notFound('letter', letter);
    return this.commands.run(
      Object.assign(new RecordReturn(), { ...found, cause: status, isGone: provesNoMailbox(status) }),
      acting,
    );
  }

  @Get('notices')
  @ForRoles('steward', 'auditor')
  @Describes(
    'List binding and undelivered notices',
    'Newest first. Use it to find people whom you must reach another way.',
  )
  @Answers('NoticeDelivery', service, 'page')
  async list(
    @Reading() at: Reading,
    @Listing(NoticeFilter) { state, ...paging }: NoticeFilter,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(noticesView, at);
    const page = listRecordedNotices(tables, { ...toListOptions(paging), ...(state === undefined ? {} : { state }) });
    await this.disclosures.record(
      viewer,
      'notice',
      page.rows.map(({ person }) => person),
    );
    return answer(position, page);
  }
}

// Routes of notices: the own address and wishes, and for stewards whom a notice did not reach.
import { Controller, Delete, Get, Post, Put } from '@nestjs/common';
import { IsIn } from 'class-validator';
import { BINDING_NOTICES, listing, NOTICE_LANGUAGES, OPTIONAL_NOTICES, type Somebody, type Viewer } from '../community/index.ts';
import { ChooseNotices, ConfirmContact, EnterContact, WithdrawContact } from '../community/shared-commands/index.ts';
import {
  Acting, Answers, Command, Commands, Describes, Disclosures, ForOperator, ForLinkedPersons, ForRoles, Listing, LogReader, Paging, Reading, Rejects, Secrets, Viewing, Views, answer, notFound, objectOf, rowOf,
} from '../http/index.ts';
import { provesNoMailbox } from '../runtime/index.ts';
import { Optional } from '../validation/index.ts';
import { RecordReturn, ReturnLetter } from './notice.commands.ts';
import { noticesOf, noticesOnRecord, returned, CONTACT_PROPERTIES, type MyNotices } from './notices.queries.ts';
import { noticesView, SERVICE_STATES } from './notices.view.ts';

const list = (items: object) => ({ type: 'array', items });
const KINDS = [...BINDING_NOTICES, ...OPTIONAL_NOTICES, 'confirmation'];

const service = rowOf(noticesView.tables.service, {
  kind: { enum: KINDS },
  subject: { description: 'Id of what it was about.' },
  state: { enum: SERVICE_STATES },
  cause: { description: 'Why it did not arrive: `NoAddress`, `AddressRefused`, `Unavailable`, or the status that a mail server gave.' },
  by: { enum: ['smtp', 'file'] },
  letter: { description: 'Its Message-ID, but for what follows the @.' },
});
const mine = objectOf<MyNotices>({
  ...CONTACT_PROPERTIES,
  language: { type: ['string', 'null'], enum: [...NOTICE_LANGUAGES, null] },
  off: list({ type: 'string', enum: OPTIONAL_NOTICES }),
  optional: { ...list({ type: 'string', enum: OPTIONAL_NOTICES }), description: 'What can be switched off.' },
  binding: { ...list({ type: 'string', enum: BINDING_NOTICES }), description: 'What cannot: the validity of something hangs on it.' },
  onRecord: { ...list(service), description: 'The newest notices that are on record by name.' },
});

class NoticeFilter extends Paging {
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
  @Describes('Where I am written to, and of what', 'The address is kept encrypted and shown to nobody else.')
  @Answers(mine)
  async mine(@Reading() at: Reading, @Viewing() { person }: Somebody) {
    const { position, tables } = await this.views.read(noticesView, at);
    return answer(position, noticesOf(tables, this.secrets, person));
  }

  @Put('my-page/notices')
  @ForLinkedPersons()
  @Describes('Choose notices and their language', 'What the validity of something hangs on cannot be switched off.')
  choose(@Command(ChooseNotices) command: ChooseNotices, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put('my-page/contact')
  @ForLinkedPersons()
  @Describes('Enter a mail address', 'A code is sent there, to be confirmed within seven days. Until then an address from before stays in use.')
  @Rejects('TooManyAddresses')
  enter(@Command(EnterContact) command: EnterContact, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('my-page/contact/confirmation')
  @ForLinkedPersons()
  @Describes('Confirm the address with its code')
  @Rejects('NothingToConfirm', 'WrongCode')
  confirm(@Command(ConfirmContact) command: ConfirmContact, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete('my-page/contact')
  @ForLinkedPersons()
  @Describes('Withdraw the address', 'Nothing more is sent.')
  @Rejects('NoContact')
  withdraw(@Command(WithdrawContact) command: WithdrawContact, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('notices/returns')
  @ForOperator()
  @Describes('Report a letter that came back', 'It is on record as not served, and its recipient sees that. After 5.1.x or 5.2.1, nothing more is sent to the address.')
  @Rejects('ReturnedBefore', 'NotFound')
  async returned(@Command(ReturnLetter) { letter, status }: ReturnLetter, @Acting() acting: Acting) {
    const { tables } = await this.views.read(noticesView, { waitFor: this.log.head().position });
    const found = returned(tables, letter) ?? notFound('letter', letter);
    return this.commands.run(Object.assign(new RecordReturn(), { ...found, cause: status, isGone: provesNoMailbox(status) }), acting);
  }

  @Get('notices')
  @ForRoles('steward', 'auditor')
  @Describes('Notices on record by name, newest first', 'Those that something’s validity hangs on, and those that did not arrive: whoever was not reached is told by other means.')
  @Answers(service, 'page')
  async list(@Reading() at: Reading, @Listing(NoticeFilter) { state, ...paging }: NoticeFilter, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(noticesView, at);
    const page = noticesOnRecord(tables, { ...listing(paging), ...(state === undefined ? {} : { state }) });
    await this.disclosures.record(viewer, 'notice', page.rows.map(({ person }) => person));
    return answer(position, page);
  }
}

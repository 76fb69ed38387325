// Routes for creating, listing, taking over and revoking screen links and read keys.
import { Controller, Delete, Get, Post } from '@nestjs/common';
import { IsString } from 'class-validator';
import {
  Acknowledgement,
  Acting,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  flag,
  ForLinkedPersons,
  ForRoles,
  instant,
  objectOf,
  orNull,
  PublicUrl,
  Reading,
  Rejects,
  text,
  timeDependentAnswer,
  uuid,
  Views,
} from '#http';
import { ACCESS_KEY_KINDS } from '#kernel';
import { Doc, Optional } from '#validation';
import { CreateAccessKey, RevokeAccessKey, TakeOverAccessKey } from './access-key.commands.ts';
import { screenLinkPath, type AccessKeyCreated } from './access-key.ts';
import { listAccessKeys, type ListedAccessKey } from './access-keys.queries.ts';
import { CommunityKeys } from './access-keys.service.ts';
import { accessKeysView } from './access-keys.view.ts';

const ACCESS_KEY = objectOf<ListedAccessKey>({
  accessKey: uuid(),
  kind: { enum: ACCESS_KEY_KINDS, description: 'A screen link, a read key or a device’s key.' },
  name: text('Where it is used.'),
  readsCustody: flag('Whether it also opens `/holdings` and `/siphon-attempts`.'),
  readsDefence: flag('Whether it also opens `/incidents` and `/sabotage`.'),
  site: orNull(uuid(), 'For a device’s key: id of its place or facility.'),
  createdBy: uuid('Id of the steward who created it.'),
  createdAt: instant('When it was created.'),
  takenOverBy: orNull(uuid(), 'Id of the steward who last took it over from a former member.'),
  endsAt: orNull(
    instant(),
    'When it stops working, unless a steward takes it over. Null while its holder is a member.',
  ),
  lastUsedAt: orNull(
    instant(),
    'When it was last used, or null if never. After a restart or on another replica, it may be an earlier use on that day.',
  ),
});

/** The response to creating an access key. It is the only response that contains the secret. */
export class AccessKeyAnswer extends Acknowledgement {
  @Doc('The secret. Unless it is a screen link’s, send it as a bearer token.')
  @IsString()
  readonly secret: string;

  @Doc('For a screen link: the address that opens the wall.')
  @Optional()
  @IsString()
  readonly url?: string;

  constructor(done: Acknowledgement, secret: string, url: string | undefined) {
    super(done);
    this.secret = secret;
    if (url !== undefined) this.url = url;
  }
}

@Controller('access-keys')
export class AccessKeysController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly keys: CommunityKeys,
    private readonly site: PublicUrl,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Create a screen link or a read key',
    'For stewards. The secret appears only in this response. It works until a steward revokes it, or until 30 days ' +
      'after your membership ends, unless another steward takes it over. A screen link ' +
      'opens only the wall, which is the dashboard for a public screen. A read key reads whatever a visitor may, and ' +
      'the routes whose description says that they accept it.',
  )
  @Creates()
  @Answers(AccessKeyAnswer)
  @Rejects('StewardRequired', 'OnlyReadKeysReadCustody', 'OnlyReadKeysReadDefence', 'TooManyAccessKeys')
  async create(@Command(CreateAccessKey) command: CreateAccessKey, @Acting() acting: Acting): Promise<AccessKeyAnswer> {
    const ack = await this.commands.run(command, acting);
    const { accessKey, kind } = ack.dataOf<AccessKeyCreated>('AccessKeyCreated');
    const secret = this.keys.secretOf(accessKey);
    return new AccessKeyAnswer(ack, secret, kind === 'screen' ? this.site.url + screenLinkPath(secret) : undefined);
  }

  @Get()
  @ForRoles('member', 'auditor')
  @Describes(
    'List screen links, read keys and devices’ keys',
    'Those that have not been revoked, oldest first, without their secrets.',
  )
  @Answers('AccessKey', ACCESS_KEY, 'list')
  async list(@Reading() at: Reading) {
    const { position, tables } = await this.views.read(accessKeysView, at);
    const recentUses = at.asOf === undefined ? this.keys.recentUses : undefined;
    return timeDependentAnswer(position, listAccessKeys(tables, recentUses));
  }

  @Post(':accessKey/takeover')
  @ForLinkedPersons()
  @Describes(
    'Take over a former member’s screen link or read key',
    'For stewards, while it has an `endsAt`. It then lasts as if you had made it. Its secret stays the same, so revoke ' +
      'it instead if the former member must not use it.',
  )
  @Rejects('StewardRequired', 'NoSuchAccessKey', 'AccessKeyNotEnding')
  takeOver(@Command(TakeOverAccessKey) command: TakeOverAccessKey, @Acting() acting: Acting): Promise<Acknowledgement> {
    return this.commands.run(command, acting);
  }

  @Delete(':accessKey')
  @ForLinkedPersons()
  @Describes(
    'Revoke a screen link, a read key or a device’s key',
    'For stewards. It stops working at once, and on other replicas as soon as they have the event.',
  )
  @Rejects('StewardRequired', 'NoSuchAccessKey')
  revoke(@Command(RevokeAccessKey) command: RevokeAccessKey, @Acting() acting: Acting): Promise<Acknowledgement> {
    return this.commands.run(command, acting);
  }
}

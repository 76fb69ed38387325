// Routes for the community's public key, checkpoints and proofs.
import { Controller, Get, Res } from '@nestjs/common';
import { Type } from 'class-transformer';
import { IsInt, Max, Min } from 'class-validator';
import type { FastifyReply } from 'fastify';
import { Disclosures } from '#community/people/disclosures.service.ts';
import {
  answer,
  Answers,
  Describes,
  Listing,
  LogReader,
  malformedField,
  notFound,
  objectOf,
  PathId,
  Public,
  Reading,
  Rejects,
  text,
  timeDependentAnswer,
  Viewing,
  waitForLogPosition,
} from '#http';
import { EventCatalogue, maySee, type Viewer } from '#kernel';
import { CommandExecutor, currentAudienceOf, redactEvent, toRecordedEvent } from '#runtime';
import { Doc } from '#validation';
import { formatPublicKey } from './note.ts';
import { Proofs } from './proofs.service.ts';

const PLAIN = 'text/plain; charset=utf-8';

class Sizes {
  @Doc('The number of entries in the earlier checkpoint.')
  @Type(() => Number)
  @IsInt()
  @Min(1)
  @Max(Number.MAX_SAFE_INTEGER)
  readonly from!: number;

  @Doc('The number of entries in the later checkpoint.')
  @Type(() => Number)
  @IsInt()
  @Min(1)
  @Max(Number.MAX_SAFE_INTEGER)
  readonly to!: number;
}

const publicKey = objectOf<{ key: string }>({
  key: text('The Ed25519 key as a C2SP verifier key: `biolithic/<community>+<id>+<key>`.'),
});

const consistency = objectOf<Sizes & { hashes: string[] }>({
  from: { type: 'integer', minimum: 1, description: 'The number of entries in the earlier checkpoint.' },
  to: { type: 'integer', minimum: 1, description: 'The number of entries in the later checkpoint.' },
  hashes: { type: 'array', items: text(), description: 'The RFC 6962 consistency proof, in base64.' },
});

@Controller('record')
export class ProofsController {
  constructor(
    private readonly proofs: Proofs,
    private readonly log: LogReader,
    private readonly catalogue: EventCatalogue,
    private readonly executor: CommandExecutor,
    private readonly disclosures: Disclosures,
  ) {}

  @Get('key')
  @Public()
  @Describes(
    'Get the community’s public key',
    'Use it to verify the community’s checkpoints, proofs, receipts and case files. Get it before you need it, ' +
      'and compare it with the key in the minutes.',
  )
  @Answers('RecordKey', publicKey)
  @Rejects('CommunityNotFounded')
  async key(@Reading() at: Reading) {
    return timeDependentAnswer(await this.resolveLogSize(at), { key: formatPublicKey(this.proofs.publicKey()) });
  }

  @Get('checkpoint')
  @Public()
  @Describes(
    'Get a signed checkpoint of the log',
    'A C2SP checkpoint: the number of entries and the Merkle root over them. Keep it to detect a later change to the history.',
  )
  @Answers(text(), 'one', { mediaType: 'text/plain' })
  @Rejects('CommunityNotFounded')
  async checkpoint(@Reading() at: Reading) {
    const size = await this.resolveLogSize(at);
    if (size === 0) notFound('checkpoint', '0');
    return answer(size, await this.proofs.createCheckpoint(size), PLAIN);
  }

  @Get('consistency')
  @Public()
  @Describes(
    'Get proof that the log has only been appended to',
    'Proves that the log at size `to` begins with the log at size `from`. If a replica has fewer than `to` ' +
      'entries, it tries to catch up before refusing.',
  )
  @Answers('ConsistencyProof', consistency)
  @Rejects('CommunityNotFounded', 'PositionBeyondHead')
  async consistency(@Listing(Sizes) { from, to }: Sizes, @Reading() at: Reading) {
    if (from > to) throw malformedField('from', 'from must not be greater than to');
    // A replica that is behind must catch up before it answers. If it refused `to` as too large, a witness would
    // conclude that we had lost log entries.
    if (to > (await this.resolveLogSize(at))) await this.log.catchUp();
    return timeDependentAnswer(to, { from, to, hashes: await this.proofs.proveConsistency(from, to) });
  }

  @Get('proofs/:position')
  @Public()
  @Describes(
    'Get proof that an entry is in the log',
    'A C2SP tlog-proof that shows the entry and ties it to a signed checkpoint. An entry that holds a secret key, ' +
      'or words that you may no longer read, is proven without its contents. You must be allowed to see the entry.',
  )
  @Answers(text(), 'one', { mediaType: 'text/plain' })
  @Rejects('CommunityNotFounded')
  async proof(
    @PathId('position', 'The entry’s position in the log.') asked: string,
    @Reading() at: Reading,
    @Viewing() viewer: Viewer,
    @Res({ passthrough: true }) reply: FastifyReply,
  ) {
    const size = await this.resolveLogSize(at);
    const position = /^[1-9]\d{0,14}$/.test(asked) ? Number(asked) : Infinity;
    const [stored] = position <= size ? this.log.readAll(position - 1, 1, 'proven') : [];
    const event = (stored && toRecordedEvent(this.catalogue, stored)) ?? notFound('entry', asked);
    const audience = currentAudienceOf(this.catalogue, this.log, event);
    if (!maySee(viewer, audience)) notFound('entry', asked);

    const data = this.catalogue.visibleDataOf(redactEvent(this.catalogue, this.executor.folds, event, viewer), viewer);
    const proof = await this.proofs.proveEntry(position, size, data === event.data ? 'shown' : 'hidden');
    if (!maySee({ ...viewer, roles: [] }, audience)) await this.disclosures.record(viewer, 'log');
    void reply.header('content-disposition', `attachment; filename="entry-${position}.tlog-proof"`);
    return answer(size, proof, PLAIN);
  }

  private async resolveLogSize({ asOf, waitFor }: Reading): Promise<number> {
    await waitForLogPosition(this.log, Math.max(asOf ?? 0, waitFor ?? 0));
    return asOf ?? this.log.head().position;
  }
}

// The route that issues receipts.
import { Controller, Get } from '@nestjs/common';
import { communityView, SELF, type Somebody } from '#community';
import {
  answer,
  Answers,
  Describes,
  ForLinkedPersons,
  LogReader,
  notFound,
  objectOf,
  PathId,
  Reading,
  text,
  Viewing,
  Views,
} from '#http';
import type { Receipt, Statement } from '#history/proofs';
import { Proofs } from '#history/proofs/proofs.service.ts';
import { buildReceiptStatement } from './receipt.ts';

const statement = objectOf<Statement>({
  format: { const: 'biolithic-receipt-1', description: 'The receipt’s format and version.' },
  community: text('Id of the community.'),
  position: { type: 'integer', minimum: 1, description: 'The entry’s position in the log.' },
  hash: text('The log’s chain hash at that position, covering this entry and all earlier ones.'),
  time: { ...text(), format: 'date-time', description: 'When the event was recorded.' },
});
const receipt = objectOf<Receipt>({
  statement: { ...statement, description: 'The statement that the service signed.' },
  key: text('Ed25519 public key, base64url.'),
  signature: text('Ed25519 signature over the canonical JSON (RFC 8785) of the statement, base64url.'),
  proof: text('A C2SP tlog-proof of the entry, with the signed checkpoint of the log that ends with it.'),
});

@Controller('receipts')
export class ReceiptController {
  constructor(
    private readonly views: Views,
    private readonly log: LogReader,
    private readonly proofs: Proofs,
  ) {}

  @Get(':position')
  @ForLinkedPersons()
  @Describes(
    'Get a signed receipt for something you did',
    'Signed proof that your entry is in the log, without its contents. A ballot’s receipt shows that you voted, but not how.',
  )
  @Answers('Receipt', receipt)
  async one(
    @PathId('position', 'The log position of your entry.') position: string,
    @Reading() at: Reading,
    @Viewing() { person }: Somebody,
  ) {
    const { position: asOf, tables } = await this.views.read(communityView, at);
    const { community = '' } = tables.community.get(SELF) ?? {};
    const stated = /^[1-9]\d{0,14}$/.test(position)
      ? buildReceiptStatement(this.log, community, Number(position), person)
      : undefined;
    return answer(asOf, await this.proofs.createReceipt(stated ?? notFound('entry of yours', position)));
  }
}

// Routes for sealed votes: the sealing settings, and the keys that trustees submit and release.
import { Controller, Get, Post } from '@nestjs/common';
import type { Viewer } from '#kernel';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
  count,
  Describes,
  ForLinkedPersons,
  instant,
  notFound,
  objectOf,
  PathId,
  Public,
  Reading,
  Rejects,
  Viewing,
  Views,
} from '#http';
import { protocolStatusView } from '../protocol-status/protocol-status.view.ts';
import { currentVoteKey, findVisibleProposal } from '../protocol-status/protocol-status.queries.ts';
import { duration } from '../voting/result.schemas.ts';
import { BringTrusteeKey, ReleaseTrusteeKey } from './privacy.commands.ts';
import type { Sealing, Trustee } from '../voting/sealing.ts';
import { trusteesView } from './trustees.view.ts';

/** Everything a client needs to seal a ballot, plus the status of each trustee's key. */
interface SealingShown {
  readonly vote: string;
  readonly sealing: (Sealing & { readonly release: object }) | null;
  readonly keys: readonly KeyShown[];
}

interface KeyShown extends Trustee {
  readonly broughtAt: string;
  readonly releasedAt: string | null;
}

const trustee = {
  trustee: { type: 'string', description: 'The trustee’s id, or `service` if the service opens the ballots alone.' },
  key: { type: 'string', description: 'X25519 public key, base64url.' },
};
export const sealing = objectOf<Sealing & { readonly release: object }>({
  length: count('The length, in characters, to which every choice is padded.'),
  threshold: count('How many trustees it takes to open the ballots.'),
  trustees: { type: 'array', items: objectOf<Trustee>(trustee), description: 'The trustees and their public keys.' },
  release: { ...duration, description: 'How long trustees have to release their keys after the vote closes.' },
});
const sealingShown = objectOf<SealingShown>({
  vote: { type: 'string', description: 'The vote’s id, as used in sealed ballots.' },
  sealing: {
    oneOf: [sealing, { type: 'null' }],
    description: 'The settings for encrypting ballots; null before the freeze, or if the vote is not sealed.',
  },
  keys: {
    type: 'array',
    items: objectOf<KeyShown>({
      ...trustee,
      broughtAt: instant('When the trustee submitted the public key.'),
      releasedAt: {
        type: ['string', 'null'],
        format: 'date-time',
        description: 'When the trustee released the private key; null until then.',
      },
    }),
    description: 'The keys submitted for this vote, up to 500.',
  },
});

@Controller('proposals/:proposal')
export class PrivacyController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
  ) {}

  @Get('sealing')
  @Public()
  @Describes(
    'Get the keys and settings for sealing a ballot',
    'Also lists the submitted keys, from which the trustees are chosen at the freeze.',
  )
  @Answers('Sealing', sealingShown)
  async sealing(@PathId('proposal') proposal: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(protocolStatusView, at);
    const row = findVisibleProposal(tables, viewer, proposal) ?? notFound('proposal', proposal);
    const vote = currentVoteKey(row);
    const brought = await this.views.read(trusteesView, { asOf: position, waitFor: position });
    const keys = brought.tables.trusteeKey
      .list({ where: { vote }, limit: 500 })
      .rows.map(({ key, trustee: by, broughtAt, releasedAt }) => ({ trustee: by, key, broughtAt, releasedAt }));
    return answer(position, { vote, sealing: row.sealing, keys });
  }

  @Post('trustee-keys')
  @ForLinkedPersons()
  @Describes(
    'Submit a key to become a trustee of a sealed vote',
    'For members, before the freeze. Generate a key pair for this vote only, and keep the private key until the vote closes.',
  )
  @Rejects('MembersOnly', 'NoSuchProposal', 'WrongPhase', 'KeyUsedBefore', 'KeyNotUsable')
  bring(@Command(BringTrusteeKey) command: BringTrusteeKey, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('trustee-keys/release')
  @ForLinkedPersons()
  @Describes(
    'Release your private key after the vote closes',
    'Once enough trustees have done so, the ballots are opened and counted.',
  )
  @Rejects('NoSuchProposal', 'WrongPhase', 'NotTheTrustee', 'KeyReleasedAlready')
  release(@Command(ReleaseTrusteeKey) command: ReleaseTrusteeKey, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}

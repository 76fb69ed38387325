// Handlers for commands on sealed votes.
import { CommandHandler } from '@nestjs/cqrs';
import { membership, memberStream } from '#community';
import { DeciderHandler } from '#http';
import { handles, type StreamsOf } from '#runtime';
import { proposalFold, proposalStream, closingPositionOf } from '../proposal-state/proposal.ts';
import { BringTrusteeKey, ReleaseTrusteeKey, UnsealBallots } from './privacy.commands.ts';
import { hasEnoughKeys, loadReleasedKeys } from './privacy.context.ts';
import { publicKeyOf, SERVICE_TRUSTEE } from '../voting/sealing.ts';
import { trusteeKeyDecider, trusteeKeyStream } from './trustee.ts';
import { unsealingDecider, unsealingStream, unsealInquiry } from './unsealing.ts';

const trusteeKeyStreams: StreamsOf<typeof trusteeKeyDecider> = {
  stream: (command) => trusteeKeyStream('key' in command ? command.key : publicKeyOf(command.privateKey)),
  context: (command, load, { actor }) => {
    const of = load(proposalFold, proposalStream(command.proposal));
    const isRelease = command instanceof ReleaseTrusteeKey && of.status === 'unsealing';
    return {
      proposal: of,
      membership: load(membership, memberStream(actor)),
      released: isRelease ? loadReleasedKeys(of, load).length : 0,
    };
  },
};

@CommandHandler(BringTrusteeKey)
export class BringTrusteeKeyHandler extends DeciderHandler(trusteeKeyDecider, BringTrusteeKey, trusteeKeyStreams) {}

@CommandHandler(ReleaseTrusteeKey)
export class ReleaseTrusteeKeyHandler extends DeciderHandler(trusteeKeyDecider, ReleaseTrusteeKey, trusteeKeyStreams) {}

export const serviceCommands = [
  handles(unsealingDecider, [UnsealBallots], {
    stream: ({ proposal: id }) => unsealingStream(id),
    context: async ({ proposal: id }, load, _, state) => {
      const of = load(proposalFold, proposalStream(id));
      if (of.status !== 'unsealing' || !hasEnoughKeys(of, load)) return { proposal: of, unsealed: undefined };
      const { through, round } = state;
      const after = round === of.round ? through : 0;
      const keys = loadReleasedKeys(of, load);
      const unsealed = await load.inquire(unsealInquiry, { proposal: id, after, keys }, closingPositionOf(of));
      const [first] = of.frozen?.sealing?.trustees ?? [];
      return {
        proposal: of,
        unsealed,
        own: first?.trustee === SERVICE_TRUSTEE && keys[0] ? { ...first, privateKey: keys[0][1] } : undefined,
      };
    },
  }),
];

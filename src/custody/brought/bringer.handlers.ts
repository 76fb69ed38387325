import { CommandHandler } from '@nestjs/cqrs';
import { membership, memberStream } from '#community';
import { DeciderHandler } from '#http';
import { wasEverMember } from '../intake/membership.ts';
import { CorrectBringer } from './bringer.commands.ts';
import { bringerDecider, bringerStream } from './bringer.ts';
import { broughtView } from './brought.view.ts';

@CommandHandler(CorrectBringer)
export class CorrectBringerHandler extends DeciderHandler(bringerDecider, CorrectBringer, {
  stream: ({ lot }) => bringerStream(lot),
  context: async ({ lot, member }, load, act) => ({
    membership: load(membership, memberStream(act.actor)),
    load: await load.closedSet(broughtView, load.positionAt(act.now), (tables) => tables.load.get(lot)),
    isBringerKnown: await wasEverMember(member, load),
  }),
}) {}

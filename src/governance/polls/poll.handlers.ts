import { CommandHandler } from '@nestjs/cqrs';
import { membership, memberStream } from '#community';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import { handles, type Load } from '#runtime';
import { EndPoll, ExpirePoll, OpenPoll, ReplyToPoll } from './poll.commands.ts';
import { pollReplyStream, pollStream } from './poll.events.ts';
import { pollDecider, pollExpiryDecider, pollFold, pollReplyDecider } from './poll.ts';

const loadMembership = (_: object, load: Load, { actor }: Act) => ({
  membership: load(membership, memberStream(actor)),
});

@CommandHandler(OpenPoll)
export class OpenPollHandler extends DeciderHandler(pollDecider, OpenPoll, {
  stream: (_, act) => pollStream(act.newId()),
  context: loadMembership,
}) {}

@CommandHandler(ReplyToPoll)
export class ReplyToPollHandler extends DeciderHandler(pollReplyDecider, ReplyToPoll, {
  stream: ({ poll }, { actor }) => pollReplyStream(poll, actor),
  context: (command, load, act) => ({
    ...loadMembership(command, load, act),
    poll: load(pollFold, pollStream(command.poll)),
  }),
}) {}

@CommandHandler(EndPoll)
export class EndPollHandler extends DeciderHandler(pollDecider, EndPoll, {
  stream: ({ poll }) => pollStream(poll),
  context: loadMembership,
}) {}

export const serviceCommands = [handles(pollExpiryDecider, [ExpirePoll], { stream: ({ poll }) => pollStream(poll) })];

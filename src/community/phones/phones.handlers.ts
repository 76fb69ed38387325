import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import type { StreamsOf } from '#runtime';
import { ChangePhoneOwner, ChangePin, EnterPin, LockPhone, SharePhone } from './phone.commands.ts';
import { phoneDecider } from './phone.decider.ts';
import { phoneStream } from './phone.events.ts';
import { loadSharers, loadWorkingSignIn, type Phone } from './phone.ts';

const phoneStreams: StreamsOf<typeof phoneDecider> = {
  stream: ({ phone }) => phoneStream(phone),
  context: (command, load, { now }, state: Phone) => ({
    sharers: loadSharers(state, load, now),
    added: command instanceof SharePhone ? loadWorkingSignIn(command, load, now) : undefined,
  }),
};

@CommandHandler(SharePhone)
export class SharePhoneHandler extends DeciderHandler(phoneDecider, SharePhone, phoneStreams) {}

@CommandHandler(EnterPin)
export class EnterPinHandler extends DeciderHandler(phoneDecider, EnterPin, phoneStreams) {}

@CommandHandler(LockPhone)
export class LockPhoneHandler extends DeciderHandler(phoneDecider, LockPhone, phoneStreams) {}

@CommandHandler(ChangePin)
export class ChangePinHandler extends DeciderHandler(phoneDecider, ChangePin, phoneStreams) {}

@CommandHandler(ChangePhoneOwner)
export class ChangePhoneOwnerHandler extends DeciderHandler(phoneDecider, ChangePhoneOwner, phoneStreams) {}

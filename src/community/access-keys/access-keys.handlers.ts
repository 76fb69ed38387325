import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import { SIGN_IN_KEY } from '#kernel';
import { handles, type StreamsOf } from '#runtime';
import { loadActorMembership } from '../people/people.context.ts';
import { CreateAccessKey, NoteAccessKeyUse, RevokeAccessKey } from './access-key.commands.ts';
import {
  ACCESS_KEYS_STREAM,
  accessKeysDecider,
  accessKeyUseDecider,
  accessKeyUseStream,
  deriveAccessKeySecret,
} from './access-key.ts';

const streams: StreamsOf<typeof accessKeysDecider> = {
  stream: () => ACCESS_KEYS_STREAM,
  context: (_, load, act) => ({
    membership: loadActorMembership(load, act),
    secretOf: (accessKey) => deriveAccessKeySecret(load.key(SIGN_IN_KEY), accessKey),
  }),
};

@CommandHandler(CreateAccessKey)
export class CreateAccessKeyHandler extends DeciderHandler(accessKeysDecider, CreateAccessKey, streams) {}

@CommandHandler(RevokeAccessKey)
export class RevokeAccessKeyHandler extends DeciderHandler(accessKeysDecider, RevokeAccessKey, streams) {}

export const serviceCommands = [handles(accessKeyUseDecider, [NoteAccessKeyUse], { stream: accessKeyUseStream })];

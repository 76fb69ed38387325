import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import { handles, type StreamsOf } from '#runtime';
import {
  CreateAccessKey,
  EndAccessKey,
  NoteAccessKeyUse,
  RevokeAccessKey,
  ScheduleAccessKeyEnd,
  TakeOverAccessKey,
} from './access-key.commands.ts';
import { ACCESS_KEYS_STREAM, accessKeysDecider, accessKeyUseDecider, accessKeyUseStream } from './access-key.ts';
import { loadKeyContext } from './access-keys.context.ts';

const streams: StreamsOf<typeof accessKeysDecider> = {
  stream: () => ACCESS_KEYS_STREAM,
  context: (_, load, act) => loadKeyContext(load, act),
};

@CommandHandler(CreateAccessKey)
export class CreateAccessKeyHandler extends DeciderHandler(accessKeysDecider, CreateAccessKey, streams) {}

@CommandHandler(RevokeAccessKey)
export class RevokeAccessKeyHandler extends DeciderHandler(accessKeysDecider, RevokeAccessKey, streams) {}

@CommandHandler(TakeOverAccessKey)
export class TakeOverAccessKeyHandler extends DeciderHandler(accessKeysDecider, TakeOverAccessKey, streams) {}

export const serviceCommands = [
  handles(accessKeysDecider, [ScheduleAccessKeyEnd, EndAccessKey], streams),
  handles(accessKeyUseDecider, [NoteAccessKeyUse], { stream: accessKeyUseStream }),
];

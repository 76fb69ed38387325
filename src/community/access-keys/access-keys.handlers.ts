import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import { handles, type StreamsOf } from '#runtime';
import { CreateAccessKey, NoteAccessKeyUse, RevokeAccessKey } from './access-key.commands.ts';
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

export const serviceCommands = [handles(accessKeyUseDecider, [NoteAccessKeyUse], { stream: accessKeyUseStream })];

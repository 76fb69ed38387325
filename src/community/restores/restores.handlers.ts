import { handles } from '#runtime';
import { RecordRestore } from './restore.commands.ts';
import { restoreDecider, RESTORES_STREAM } from './restore.ts';

export const serviceCommands = [handles(restoreDecider, [RecordRestore], { stream: () => RESTORES_STREAM })];

// Node's HTTP client for an address. Loaded when first used: importing it would slow down the start of every thread and command.
import type * as http from 'node:http';

export const clientFor = ({ protocol }: URL): Pick<typeof http, 'get' | 'request'> =>
  protocol === 'https:' ? process.getBuiltinModule('node:https') : process.getBuiltinModule('node:http');

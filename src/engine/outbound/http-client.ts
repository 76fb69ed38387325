// Picks Node's http or https client for a URL. It is loaded on first use, to keep threads and commands quick to start.
import type * as http from 'node:http';

export const httpClientFor = ({ protocol }: URL): Pick<typeof http, 'get' | 'request'> =>
  protocol === 'https:' ? process.getBuiltinModule('node:https') : process.getBuiltinModule('node:http');

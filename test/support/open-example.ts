// Apart from example.ts, which `npm run pictures` loads without a compiler, so it cannot import the service.
import { join } from 'node:path';
import { readConfig } from '#app/config.ts';
import { Operator } from '#cli/operator.ts';
import { ServiceClient } from '#cli/service-client.ts';
import { readExample } from '#cli/story/example.ts';
import { copyExample, startExample } from './example.ts';
import { temporaryDirectory } from './temporary.ts';

/** Serves a copy of the example. */
export async function openExample() {
  const files = temporaryDirectory();
  const data = join(files.path, 'example');
  await copyExample(files.path);
  const running = startExample(data);
  const url = (await running.seen(/^Open (http:\S+)\/ /))[1] as string;
  const operator = new Operator(readConfig(['--data', data], {}), new ServiceClient(url));
  const tokens: Record<string, string> = {};
  for (const { key, person } of readExample(data)?.cast ?? [])
    tokens[key] = (await operator.requestTokenFor(person, `token-${key}`)).token;
  async function close(): Promise<void> {
    running.interrupt();
    await running.ended;
    files.remove();
  }
  return { url, tokens, close };
}

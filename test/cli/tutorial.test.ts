// docs/tutorial.md, pasted into bash beside an empty trial.
import { cpSync, globSync, mkdirSync, readFileSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { LOAD_HELPERS, NEW_COMMUNITY, VARIABLES } from '#web/site/reference/start/setup.ts';
import { CHAPTERS } from '#web/site/reference/start/steps.ts';
import { TestServer } from '../support/eventstoredb-server/index.ts';
import { runInBash, shellTest } from '../support/shell.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { begin, BIN } from './biolithic.ts';

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
const tutorial = read('docs/tutorial.md');
const blocksOf = (text: string, language: string): string =>
  [...text.matchAll(new RegExp(`^\`\`\`${language}\n(.*?)^\`\`\``, 'gms'))].map(([, block]) => block).join('');

/** How long a token is valid, and the progress of a slow rebuild. */
const ASIDES = /^(Valid until|Building) .*\n/gm;

/** Ids and times differ in each run. So can positions, since the service does some things by itself. */
const withoutWhatVaries = (output: string): string =>
  output
    .replace(/[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g, 'ID')
    .replace(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, 'TIME')
    .replace(/("position": ?)\d+/g, '$1#');

/** Puts … in the place of whatever the tutorial leaves out, so that a failure shows the lines that differ. */
function shortenLike(shown: string, printed: string): string {
  const literally = (text: string): string => text.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&');
  const pattern = shown.split('\n…\n').map((lines) => lines.split('…').map(literally).join('.+'));
  return new RegExp(`^${pattern.join('\n[^]+\n')}$`).test(printed) ? shown : printed;
}

/** Stands in for the checkout or the package, because other tests may write to the real one meanwhile. */
function copyProject(to: string): void {
  cpSync(new URL('../../examples', import.meta.url), join(to, 'examples'), { recursive: true });
  mkdirSync(join(to, 'bin'));
  symlinkSync(BIN, join(to, 'bin/biolithic'));
}

const filesIn = (cwd: string): string[] =>
  globSync(['**', '**/.*'], { cwd }).map((file) => `${file} ${statSync(join(cwd, file)).mtimeMs}`);

/** Pastes the tutorial into bash in `cwd`, with `work` for /tmp/tutorial, and returns what it prints. */
async function follow(text: string, cwd: string, work: string, eventLog: string): Promise<string> {
  const moved = text.replaceAll('/tmp/tutorial', work);
  const [empty = '', withFile = ''] = [...moved.matchAll(/^ {4}npm start -- (.*)$/gm)].map(([, flags]) => flags);
  const [online = '', offline = '', ...restarts] = moved.split(/Stop the trial|Start the trial again/);
  const shell = join(work, 'shell.sh');
  const save = `{ declare -p ROOT PATH key reply MEMBER; declare -f; echo "cd $PWD"; } > ${shell}`;

  const paste = (lines: string, url: string) =>
    runInBash(`exec 2>&1\ncd ${cwd}\n${lines}`, { url, data: join(work, 'data') });
  const goOn = (part: string, url: string) => paste(`source ${shell}\nURL=${url}\n${blocksOf(part, 'sh')}`, url);
  let url = '';
  async function whileRunning(flags: string, use: () => Promise<string>): Promise<string> {
    const trial = begin(['start', ...flags.split(' '), '--port', '0', '--event-log', eventLog], { cwd });
    try {
      [, url = ''] = await trial.seen(/(http:\/\/[\d.]+:\d+)\D/);
      return await use();
    } finally {
      trial.interrupt();
      await trial.ended;
    }
  }

  let printed = await whileRunning(empty, () => paste(blocksOf(online, 'sh') + save, url));
  printed += await goOn(offline, url);
  for (const part of restarts) printed += await whileRunning(withFile, () => goOn(part, url));
  return printed.replace(ASIDES, '');
}

const [, INSTALLED = ''] = /with the installed package: (.*)/.exec(tutorial) ?? [];

shellTest.each([
  ['a checkout', '.', tutorial, false],
  ['a project with the package', 'node_modules/biolithic', tutorial.replace('ROOT=$PWD ', `${INSTALLED} `), false],
  ['a checkout with EventStoreDB', '.', tutorial, true],
])(
  'in %s, the tutorial prints what it shows and no error, and leaves no file there',
  async (_, root, text, isOnServer) => {
    const place = temporaryDirectory();
    const standIn = await TestServer.start();
    const server = process.env['BIOLITHIC_TEST_EVENTSTOREDB'] ?? standIn.connectionString;
    try {
      const project = join(place.path, 'project');
      copyProject(join(project, root));
      const before = filesIn(project);

      const printed = await follow(text, project, join(place.path, 'tutorial'), isOnServer ? server : 'sqlite');

      const shown = withoutWhatVaries(blocksOf(tutorial, 'text'));
      expect(shortenLike(shown, withoutWhatVaries(printed))).toBe(shown);
      expect(filesIn(project)).toEqual(before);
    } finally {
      await standIn.stop();
      place.remove();
    }
  },
);

test('the first request is plain curl with its whole response, and the tutorial defines no function', () => {
  const [, request = '', response = ''] = /^```sh\n(curl .*?)^```\n```text\n(.*?)^```/ms.exec(tutorial) ?? [];
  expect(tutorial.indexOf(request)).toBeLessThan(tutorial.indexOf(LOAD_HELPERS));
  expect(response).not.toContain('…');
  expect(JSON.parse(response)).toMatchObject({ events: [{ type: 'ProposalDrafted' }] });
  expect(blocksOf(tutorial, 'sh')).not.toMatch(/^\w+\(\) \{/m);
});

test('the tutorial has the setup and the commands of “Start here”', () => {
  for (const lines of [VARIABLES, NEW_COMMUNITY.script, LOAD_HELPERS]) expect(tutorial).toContain(lines);

  const squeeze = (script: string): string => script.replace(/\\\n|\s|\/tmp\//g, '');
  const steps = squeeze(CHAPTERS.flatMap((chapter) => chapter.steps.map(({ script }) => script)).join(''));
  const shared = tutorial.replace(/^### Ask who held it[^#]+/m, '');
  const commands = shared.match(/^curl -sS \$URL\/proposals [^`]+|^api \$\w+ (POST|PUT) [^|]+/gm) ?? [];
  expect(commands).toHaveLength(7);
  expect(commands.filter((command) => !steps.includes(squeeze(command)))).toEqual([]);
});

shellTest('the API manual’s short path leads from an empty service to a community with members', async () => {
  const place = temporaryDirectory();
  const service = begin(['start', '--data', place.path, '--port', '0']);
  try {
    const [, url = ''] = await service.seen(/(http:\/\/[\d.]+:\d+)\D/);
    const founding = `{\n${blocksOf(read('docs/api.md'), 'sh')}} > /dev/null`;
    const members = `api $kaito GET "/members?waitFor=$(last .position)" | jq -r '.rows[].status'`;
    const script = [`PATH=$PWD/bin:$PATH URL=${url}`, 'source examples/helpers.sh', founding, members];
    expect(await runInBash(script.join('\n'), { url, data: place.path })).toBe('member\n'.repeat(4));
  } finally {
    service.interrupt();
    await service.ended;
    place.remove();
  }
});

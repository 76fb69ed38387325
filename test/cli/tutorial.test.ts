// docs/tutorial.md, pasted into bash beside an empty trial.
import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { NEW_COMMUNITY, SHELL_FUNCTIONS } from '#site/reference/start/setup.ts';
import { CHAPTERS } from '#site/reference/start/steps.ts';
import { runInBash, shellTest } from '../support/shell.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { withTrial } from './biolithic.ts';

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
const tutorial = read('docs/tutorial.md');
const blocksOf = (text: string, language: string): string =>
  [...text.matchAll(new RegExp(`^\`\`\`${language}\n(.*?)^\`\`\``, 'gms'))].map(([, block]) => block).join('');

/** How long a token is valid, and the progress of a slow rebuild. */
const ASIDES = /^(Valid until|Building) .*\n/gm;

/** What the service does by itself can come between two steps, so positions may differ. */
const withoutPositions = (output: string): string => output.replace(/^\d+ /gm, '# ');

/** Puts … in the place of whatever the tutorial leaves out, so that a failure shows the lines that differ. */
function shortenLike(shown: string, printed: string): string {
  const literally = (text: string): string => text.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&');
  const pattern = shown.split('\n…\n').map((lines) => lines.split('…').map(literally).join('.+'));
  return new RegExp(`^${pattern.join('\n[^]+\n')}$`).test(printed) ? shown : printed;
}

shellTest('the tutorial prints what it shows and no error, and checks a file without a service', async () => {
  const data = temporaryDirectory();
  const projection = `${data.path}/refused.mts`;
  const [online = '', offline = '', ...restarts] = tutorial
    .replaceAll(' refused.mts', ` ${projection}`)
    .split(/Stop the trial with Ctrl-C|Start the trial again/);
  try {
    const variables = `${data.path}/variables.sh`;
    const script = blocksOf(online, 'sh').replace('/tmp/tutorial', data.path);
    let url = '';
    const run = (lines: string) => runInBash(`exec 2>&1\n${lines}`, { url, data: data.path });
    const first = await withTrial(data.path, (address) => {
      url = address;
      return run(`${script}\ndeclare -p PATH key file reply MEMBER > ${variables}; declare -f >> ${variables}`);
    });
    const goOn = (part: string) => run(`source ${variables}\nURL=${url}\n${blocksOf(part, 'sh')}`);
    let last = await goOn(offline);
    for (const part of restarts)
      last += await withTrial(data.path, (address) => ((url = address), goOn(part)), ['--projection', projection]);
    const printed = (first + last).replace(ASIDES, '');
    const shown = withoutPositions(blocksOf(tutorial, 'text'));
    expect(shortenLike(shown, withoutPositions(printed))).toBe(shown);
  } finally {
    data.remove();
  }
});

test('the tutorial has the functions, the founding and the commands of “Start here”', () => {
  expect(tutorial).toContain(SHELL_FUNCTIONS);
  expect(read('examples/found-rivermouth.sh')).toContain(NEW_COMMUNITY.script);

  const squeeze = (script: string): string => script.replace(/\\\n|\s/g, '');
  const steps = squeeze(CHAPTERS.flatMap((chapter) => chapter.steps.map(({ script }) => script)).join(''));
  const commands = tutorial.match(/^api \$\w+ (POST|PUT) [^|]+/gm) ?? [];
  expect(commands).toHaveLength(7);
  expect(commands.filter((command) => !steps.includes(squeeze(command)))).toEqual([]);
});

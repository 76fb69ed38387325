// The direction of typed text stays within that text.
import { beforeAll, describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { escapeMarkdown } from '#governance/sessions/paper/markdown.ts';
import { isolate, message } from '#messages';
import { composeTestEmail } from '#personal/notices/requested-letters.ts';
import { TextDiff } from '#web/kit/difference.tsx';
import { isolateRenderedTexts } from '#web/kit/isolation.ts';
import { UserText } from '#web/kit/written.tsx';
import { SEED } from '../support/seed.ts';
import { reader } from './reader.ts';

const LRE = '\u202a';
const PDF = '\u202c';
const RLO = '\u202e';
const RLI = '\u2067';
const FSI = '\u2068';
const PDI = '\u2069';
const HEBREW = 'נחושת';
const ARABIC = 'النحاس لنا';

describe('isolating', () => {
  test.each([
    ['Kupfer, 3 kg – „für uns“ 👩‍🔧', 'Kupfer, 3 kg – „für uns“ 👩‍🔧'],
    [ARABIC, `${FSI}${ARABIC}${PDI}`],
    [` ${HEBREW} 2\nCopper`, ` ${FSI}${HEBREW} 2${PDI}\nCopper`],
    [`${HEBREW} ${LRE}+44 20${PDF}`, `${FSI}${HEBREW} ${LRE}+44 20${PDF}${PDI}`],
    [`Copper${RLO} was refused`, 'Copper was refused'],
    [`${PDI}${RLI}Copper`, 'Copper'],
    [`${RLO}Copper\n${PDF}`, 'Copper\n'],
  ])('%j gives %j', (typed, shown) => {
    expect(isolate(typed)).toBe(shown);
  });

  test('leaves nothing that has a direction outside an isolate, and is done only once', async () => {
    const pieces = fc.array(fc.constantFrom(LRE, PDF, RLO, RLI, FSI, PDI, HEBREW, 'a', ' ', '\n'), { maxLength: 20 });
    const closedPair = /[\u2067\u2068](?:[a \u05d0-\u05ea]|[\u202a\u202c\u202e])*\u2069/u;
    const outside = (text: string): string => (closedPair.test(text) ? outside(text.replace(closedPair, '')) : text);
    await fc.assert(
      fc.property(pieces, (typed) => {
        const shown = isolate(typed.join(''));
        expect(outside(shown)).toMatch(/^[a \n]*$/);
        expect(isolate(shown)).toBe(shown);
      }),
      { seed: SEED, numRuns: 500 },
    );
  });
});

test('a message, a letter, a list and the minutes isolate each typed text', () => {
  const isolated = `${FSI}${HEBREW}${PDI}`;
  expect(message<{ title: string }>('{title}: 3 days left')({ title: HEBREW })).toBe(`${isolated}: 3 days left`);
  expect(composeTestEmail('en', HEBREW).subject).toBe(`Test email from ${isolated}`);
  expect(reader().say.list([HEBREW, `Ada${RLO}`, 'Bo'])).toBe(`${isolated}, Ada and Bo`);
  expect(escapeMarkdown(HEBREW)).toBe(isolated);
});

describe('a page', () => {
  beforeAll(isolateRenderedTexts);

  test('isolates texts and the attributes that people read', () => {
    expect(renderToString(h('p', { title: `Copper${RLO}, lot 3` }, [[HEBREW], ' 3 kg']))).toBe(
      `<p title="Copper, lot 3">${FSI}${HEBREW}${PDI} 3 kg</p>`,
    );
  });

  test('gives a form back what was typed', () => {
    const typed = `${HEBREW}${RLO}`;
    const form = h('form', null, h('input', { value: typed }), h('textarea', null, typed));
    expect(renderToString(form)).toBe(`<form><input value="${typed}"/><textarea>${typed}</textarea></form>`);
  });

  test('keeps the pieces of one right-to-left text in order', () => {
    expect(renderToString(h(UserText, { children: `${HEBREW} “${HEBREW}” 2` }))).toBe(
      `<p class="written" dir="rtl">${FSI}${HEBREW} “${HEBREW}” 2${PDI}</p>`,
    );
    expect(renderToString(h(TextDiff, { visit: reader(), from: 'النحاس لهم', to: ARABIC }))).toMatch(
      /^<span dir="rtl">النحاس ل<del>[^\u2068]*$/,
    );
  });
});

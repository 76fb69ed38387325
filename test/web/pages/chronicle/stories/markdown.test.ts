// What an author's Markdown becomes.
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { parsePassages, renderPassage } from '#web/pages/chronicle/stories/markdown.tsx';
import { SEED } from '../../../../support/seed.ts';

const rendering = { marker: (n: number) => (n === 1 ? 'ONE' : undefined), link: (path: string) => `//here${path}` };
const html = (text: string): string =>
  parsePassages(text)
    .map((passage) => renderToString(h('div', null, renderPassage(passage, rendering))).slice(5, -6))
    .join('');

test.each([
  ['**We** said\n*no*.', '<p><strong>We</strong> said<br/><em>no</em>.</p>'],
  ['# Why\n\n3. one\n4. two', '<h2>Why</h2><ol start="3"><li>one</li><li>two</li></ol>'],
  [
    '3. März\n17. März\n18. März\n2. April',
    '<ol start="3"><li>März</li><li value="17">März</li><li>März</li><li value="2">April</li></ol>',
  ],
  [
    '1. Mai\n   1. a\n   5. b\n1. Juni',
    '<ol><li>Mai<ol><li>a</li><li value="5">b</li></ol></li><li value="1">Juni</li></ol>',
  ],
  ['אמרנו *no* היום', '<p dir="rtl">אמרנו <em>no</em> היום</p>'],
  ['We\u202e said [1]', '<p dir="ltr">We said ONE</p>'],
  ['    Indented on a phone', '<p>Indented on a phone</p>'],
  ['[1] and [2], `[1]`', '<p>ONE and [2], <code>[1]</code></p>'],
  [
    '[1]: https://a.example',
    '<p>ONE: <a href="https://a.example" rel="nofollow noreferrer ugc">https://a.example</a></p>',
  ],
  ['[Our rules](/protocols)', '<p><a href="//here/protocols">Our rules</a></p>'],
  ['<b>bold</b>', '<p>&lt;b>bold&lt;/b></p>'],
  ['[tap](javascript:go)', '<p>[tap](javascript:go)</p>'],
  ['![x](https://a.example/x.png)', '<p>!<a href="https://a.example/x.png" rel="nofollow noreferrer ugc">x</a></p>'],
])('%j', (text, expected) => {
  expect(html(text)).toBe(expected);
});

test('no text yields more than formatting and links', async () => {
  const marks = [
    '<script>',
    '<img src=x>',
    '![',
    '[',
    '](',
    ')',
    '"',
    '<',
    '>',
    '&lt;',
    '\n',
    '\n\n',
    '```',
    '`',
    '- ',
  ];
  const words = [
    '**',
    '# ',
    '|',
    '---',
    '~~',
    'data:image/png;',
    'javascript:',
    'https://a.example',
    '//a',
    '[1]',
    ' a ',
  ];
  const allowed =
    /<\/?(p|h2|h3|ul|ol|li|blockquote|pre|code|em|strong|s|a)>|<(br|hr)\/>|<a href="(https?:\/\/|\/\/here\/)[^"]*"( rel="[a-z ]+")?>/g;
  const texts = fc.array(fc.constantFrom(...marks, ...words), { maxLength: 30, size: 'max' });
  await fc.assert(
    fc.property(texts, (parts) => void expect(html(parts.join('')).replace(allowed, '')).not.toContain('<')),
    { seed: SEED, numRuns: 500 },
  );
});

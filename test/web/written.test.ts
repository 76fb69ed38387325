// Web addresses in what people wrote.
import { expect, test } from '@jest/globals';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { UserText } from '#web/kit/written.tsx';

const shown = (text: string): string => renderToString(h(UserText, { children: text }));
const linksIn = (text: string) => [...shown(text).matchAll(/href="([^"]*)"/g)].map(([, href]) => href);

test.each([
  ['The survey is at https://town.example/roof.pdf.', ['https://town.example/roof.pdf']],
  [
    '(see http://town.example/a_(b)), then\nhttps://town.example',
    ['http://town.example/a_(b)', 'https://town.example'],
  ],
  [
    '“https://town.example/a” „https://town.example/b“ «https://town.example/c»',
    ['a', 'b', 'c'].map((end) => `https://town.example/${end}`),
  ],
  ['See www.example.org/roof, or (www.example.com).', ['https://www.example.org/roof', 'https://www.example.com']],
  [
    'javascript:alert(1) ftp://town.example //town.example mailto:a@town.example a@town.example roof.pdf notes.md www. a@www.example.com',
    [],
  ],
  ['ראו https://town.example/a', ['https://town.example/a']],
])('%j links to %j', (text, links) => {
  expect(linksIn(text)).toEqual(links);
});

test('markup stays text', () => {
  expect(shown('<b>“Hi”</b>')).toBe('<p class="written">&lt;b>“Hi”&lt;/b></p>');
});

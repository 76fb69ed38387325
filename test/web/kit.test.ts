// The kit's buttons and its link to the next page.
import { describe, expect, test } from '@jest/globals';
import { h, type ComponentProps } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { ActionButton } from '#web/kit/action-button.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { fieldsOn } from './form-fields.ts';
import { reader } from './reader.ts';

describe('the pager', () => {
  const pager = (props: Partial<ComponentProps<typeof Pager>>): string =>
    renderToString(h(Pager, { visit: reader(), next: 'a/b', path: '/lots', label: 'More', ...props }));
  const addressIn = (html: string) => /href="([^"]*)"/.exec(html)?.[1]?.replaceAll('&amp;', '&');

  test('links to the next page', () => {
    expect(pager({ class: 'foot' })).toBe('<p class="foot"><a href="/lots?cursor=a%2Fb">More</a></p>');
    expect(pager({ inline: true, button: true })).toBe('<a class="btn line" href="/lots?cursor=a%2Fb">More</a>');
  });

  test.each([undefined, null])('shows nothing when the cursor is %s', (next) => {
    expect(pager({ next })).toBe('');
  });

  test('keeps the filters that are set, and replaces the old cursor', () => {
    const query = { search: 'tin & lead', party: undefined, after: '3' };
    expect(addressIn(pager({ query, param: 'after', next: 0 }))).toBe('/lots?search=tin+%26+lead&after=0');
  });

  test('stays at the moment being read, and ends with the anchor', () => {
    const html = pager({ visit: reader({ asOf: 1 }), query: { asOf: 'yesterday' }, anchor: 'list' });
    expect(addressIn(html)).toBe('/lots?cursor=a%2Fb&asOf=1#list');
  });
});

test('an action button sends its values with an idempotency key', () => {
  const props = { action: '/sponsor', values: { 'textRevision:number': 2 }, onBehalfOf: 'mill', children: 'Sponsor' };
  expect(fieldsOn(renderToString(h(ActionButton, props)), '/sponsor')).toEqual({
    'idempotency-key': expect.any(String),
    'on-behalf-of': 'mill',
    'textRevision:number': '2',
  });
});

// Forms of pages become the bodies that commands are made of.
import { expect, test } from '@jest/globals';
import { bodyOf } from '#engine/http/requests/form-body.ts';

const body = (text: string) => bodyOf([...new URLSearchParams(text)]);

test('a name says where a value belongs, and what it is', () => {
  expect(
    body(
      'title=Glass&quantity.amount=4.3&quantity.unit=TNE&evidence[]=a&evidence[]=b&textRevision:number=2&named:boolean=on',
    ),
  ).toEqual({
    title: 'Glass',
    quantity: { amount: '4.3', unit: 'TNE' },
    evidence: ['a', 'b'],
    textRevision: 2,
    named: true,
  });
});

test('an empty field was left out, and a typed number stays what was typed where it is none', () => {
  expect(body('reason=&textRevision:number=two')).toEqual({ textRevision: 'two' });
});

test('line ends are those of the text, not of the browser', () => {
  expect(body('prose=One%0D%0ATwo')).toEqual({ prose: 'One\nTwo' });
});

test('fields that stand for headers are no part of the body', () => {
  expect(body('idempotency-key=k&on-behalf-of=p&choice=yes')).toEqual({ choice: 'yes' });
});

test('names that every object has are refused, as are more fields than a page has', () => {
  expect(() => body('__proto__.x=1')).toThrow(expect.objectContaining({ name: 'NotJson' }));
  expect(() => body('a.constructor=1')).toThrow(expect.objectContaining({ name: 'NotJson' }));
  expect(() => body('a=1&'.repeat(2_001))).toThrow(expect.objectContaining({ name: 'ListTooLong' }));
  expect(() => body(`${'a.'.repeat(9)}b=1`)).toThrow(expect.objectContaining({ name: 'NestedTooDeeply' }));
});

test.each(['a=x&a.b=y', 'a[]=1&a.b=2', 'a[]=1&a.slice.call=3', 'a=x&a.slice.call=3'])(
  'a field that is both a value and a group is refused: %s',
  (text) => {
    expect(() => body(text)).toThrow(expect.objectContaining({ name: 'NotJson' }));
    expect(typeof Array.prototype.slice.call).toBe('function');
  },
);

// Forms of pages become the bodies that commands are made of.
import { expect, test } from '@jest/globals';
import { formToBody } from '#engine/http/requests/form-body.ts';

const body = (text: string) => formToBody([...new URLSearchParams(text)]);

test('a field’s name gives the value’s path and type', () => {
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

test('an empty field is omitted, and an invalid number stays as it was typed', () => {
  expect(body('reason=&textRevision:number=two')).toEqual({ textRevision: 'two' });
});

test('the browser’s line endings are normalised', () => {
  expect(body('prose=One%0D%0ATwo')).toEqual({ prose: 'One\nTwo' });
});

test('fields that stand for headers are left out of the body', () => {
  expect(body('idempotency-key=k&on-behalf-of=p&choice=yes')).toEqual({ choice: 'yes' });
});

test('built-in object property names are refused, and so are too many fields', () => {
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

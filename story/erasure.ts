// A newcomer moves on and has his name erased.
import type { Script } from './script.ts';

export function forgotten(s: Script): void {
  s.member('bargeman', 'Tobiah Renn', 'oren');
  s.send('iva', 'GET /members/{bargeman}', undefined, { answer: { name: 'Tobiah Renn' } });
  s.send('bargeman', 'GET /my-page/data');
  s.send('bargeman', 'POST /persons/{bargeman}/erasure-request');
  s.send('zara', 'POST /persons/{bargeman}/erasure');
  s.send('iva', 'GET /members/{bargeman}', undefined, {
    answer: { name: null, status: 'left' },
    tell: 'A bargeman joins, thinks better of it, takes his data and asks to be forgotten. Zara erases his name.',
  });
}

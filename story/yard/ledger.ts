// Tracing and adding up.
import type { Script } from '../script.ts';

export function ledger(s: Script): void {
  s.send('iva', 'GET /lots/{bench-timber}/trace', undefined, {
    answer: { material: 'timber', down: { ends: [{ kind: 'used' }] } },
  });
  s.send('iva', 'GET /ledger?owner={community}&material=timber', undefined, {
    answer: { rows: [{ difference: '0' }] },
    tell: 'Iva traces the timber of the new benches. What came in is what is held, used or missing, to the gram.',
  });
}

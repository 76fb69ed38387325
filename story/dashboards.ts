// Zara shows the year's figures elsewhere, and Iva checks them before she publishes them.
import { CARNIVAL_ATTEMPTS } from './autumn.ts';
import type { Script } from './script.ts';

export function dashboards(s: Script): void {
  s.send('zara', 'POST /access-keys', { kind: 'screen', name: 'Hall of the Biolooms' });
  s.send('zara', 'POST /access-keys', { kind: 'read', name: 'The school’s science class' });
  s.send('iva', 'GET /series?measure=siphonAttempts&step=day&from=2147-09-14&to=2147-09-20', undefined, {
    answer: { rows: CARNIVAL_ATTEMPTS.map((count) => ({ amount: String(count) })) },
  });
  const pellets = 'measure=wentOut&material=bioplastic-pellets&step=year&from=2147-04-15&to=2147-12-31';
  s.send('iva', `GET /series?${pellets}`, undefined, { answer: { rows: [{ amount: '0' }] } });
  s.send('iva', 'GET /dashboard?from=2147-01-01&to=2147-12-31', undefined, {
    answer: { custody: { stockAtStart: '0', stolen: '40', disposed: '90' }, sabotageReports: { count: 1 } },
    tell: 'Zara puts the dashboard on a screen in the hall. It shows that no bioplastic has left since Waste Sovereignty passed.',
  });
}

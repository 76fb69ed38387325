// The keepers' less usual work, told in the last weeks of the year.
import type { Script } from '../script.ts';
import { intake } from './intake.ts';
import { breach } from './breach.ts';
import { brought } from './brought.ts';
import { corrections } from './corrections.ts';
import { handovers } from './handovers.ts';
import { sales } from './sales.ts';
import { tickets } from './tickets.ts';
import { heaps } from './heaps.ts';
import { counts } from './counts.ts';
import { containers } from './containers.ts';
import { runs } from './runs.ts';
import { ledger } from './ledger.ts';

const CHAPTERS = [
  ['2147-11-25T09:00:00Z', counts],
  ['2147-12-02T10:00:00Z', intake],
  ['2147-12-14T11:00:00Z', corrections],
  ['2147-12-16T10:00:00Z', sales],
  ['2147-12-21T11:00:00Z', handovers],
  ['2147-12-28T09:00:00Z', heaps],
  ['2147-12-28T15:00:00Z', breach],
  ['2147-12-29T09:00:00Z', tickets],
  ['2147-12-29T14:00:00Z', containers],
  ['2147-12-30T08:00:00Z', brought],
  ['2147-12-30T10:00:00Z', runs],
  ['2147-12-30T16:00:00Z', ledger],
] as const;

export function planYard(s: Script): void {
  for (const [instant, chapter] of CHAPTERS) s.plan(instant, () => chapter(s));
}

// Words of custody, one file for each capability. `acts` names its events in the list of what somebody did.
import { intake } from './intake.ts';
import { corrections } from './corrections.ts';
import { handovers } from './handovers.ts';
import { sales } from './sales.ts';
import { tickets } from './tickets.ts';
import { heaps } from './heaps.ts';
import { counts } from './counts.ts';
import { containers } from './containers.ts';
import { runs } from './runs.ts';
import { ledger } from './ledger.ts';
import { names } from './names.ts';
import { reports } from './reports.ts';

export const custody = {
  intake,
  corrections,
  handovers,
  sales,
  tickets,
  heaps,
  counts,
  containers,
  runs,
  ledger,
  names,
  reports,
};

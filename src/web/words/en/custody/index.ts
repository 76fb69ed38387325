// Collects the texts of custody's sub-features. `acts` names their events in a person's activity list.
import { intake } from '#custody/intake/texts.ts';
import { corrections } from '#custody/corrections/texts.ts';
import { handovers } from '#custody/handovers/texts.ts';
import { sales } from '#custody/sales/texts.ts';
import { tickets } from '#custody/tickets/texts.ts';
import { heaps } from '#custody/heaps/texts.ts';
import { counts } from '#custody/counts/texts.ts';
import { containers } from '#custody/containers/texts.ts';
import { runs } from '#custody/runs/texts.ts';
import { ledger } from '#custody/ledger/texts.ts';
import { names } from '#custody/names/texts.ts';
import { reports } from '#custody/limits/texts.ts';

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

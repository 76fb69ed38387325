// Lists the registries of the custody features, for worker threads to load.
import { intakeRegistry } from './intake/intake.registry.ts';
import { correctionsRegistry } from './corrections/corrections.registry.ts';
import { handoversRegistry } from './handovers/handovers.registry.ts';
import { ticketsRegistry } from './tickets/tickets.registry.ts';
import { heapsRegistry } from './heaps/heaps.registry.ts';
import { countsRegistry } from './counts/counts.registry.ts';
import { containersRegistry } from './containers/containers.registry.ts';
import { runsRegistry } from './runs/runs.registry.ts';
import { ledgerRegistry } from './ledger/ledger.registry.ts';
import { namesRegistry } from './names/names.registry.ts';

export const custodyCapabilities = [
  intakeRegistry,
  correctionsRegistry,
  handoversRegistry,
  ticketsRegistry,
  heapsRegistry,
  countsRegistry,
  containersRegistry,
  runsRegistry,
  ledgerRegistry,
  namesRegistry,
];

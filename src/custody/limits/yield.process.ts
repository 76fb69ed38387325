// A yield is the intake that an allocation clause divides among recipients. This process adds each new lot to the yield
// of every clause that covers it. It also adds the existing stock when a clause comes into force.
import { instantOf, massOf } from '#kernel';
import { commandToRun, process } from '#runtime';
import type { GrandfatheringEvent } from '../impact/grandfathering.ts';
import type { LotEvent } from '../lot-state/lot.events.ts';
import type { EnterYield } from './yield.commands.ts';
import { dayOf, type YieldEvent, type YieldsRevised } from './yield.ts';

const yieldEntryTask = (data: EnterYield) => ({ key: `${data.protocol} ${data.clause} ${data.source}`, data });

export const yieldEntryProcess = process<LotEvent | GrandfatheringEvent | YieldEvent | YieldsRevised, EnterYield>()({
  name: 'entering-yields',
  version: 2,
  opens: {
    LotRegistered: ({ data: { lot, quantity, sharedOut = [] }, time }) => {
      const mass = massOf(quantity);
      return mass
        ? sharedOut.map((clause) => yieldEntryTask({ ...clause, mass, day: dayOf(instantOf(time)), source: lot }))
        : [];
    },
    YieldsRevised: ({ data }) => data.yields.map(yieldEntryTask),
    Grandfathered: ({ data: { protocol, stock = [] }, position }) =>
      stock.map((one) => yieldEntryTask({ protocol, ...one, source: `stock ${position}` })),
  },
  discharges: { YieldEntered: ({ data: { protocol, clause, source } }) => `${protocol} ${clause} ${source}` },
  run: ({ data }) => commandToRun<EnterYield>('EnterYield', data),
});

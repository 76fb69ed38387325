// An in-memory town with a heap of biosilk, a steward, and a dealer who has no account.
import { CHARTER_STREAM, officeKeepingProcess, type CharterEvent } from '#community';
import { breachesView } from '#custody/breaches/breaches.view.ts';
import { ConfirmBreachReport, ReportBreach } from '#custody/breaches/breach.commands.ts';
import { MoveLot } from '#custody/heaps/heaps.commands.ts';
import { takingSettlementProcess } from '#custody/limits/account.process.ts';
import { RegisterPlace } from '#custody/movements/place.commands.ts';
import { CancelSale, ConfirmSaleCorrection, Sell } from '#custody/trade/trade.commands.ts';
import { countDeniedOffers, defenceLogView } from '#defence/defence-log';
import { caseFileEntries } from '#history/case-files/choose.ts';
import type { Subject } from '#history/case-files/subject.ts';
import { instantOf, msOf } from '#kernel';
import { catalogue } from '#registry.ts';
import { inquireIn } from '../../support/inquire.ts';
import { COMMUNITY, idOf, InMemoryTown, MIDSUMMER, silkStays } from '../in-memory-town.ts';

export const kg = (amount: number) => ({ amount: String(amount), unit: 'KGM' as const });
export const day = (number: number) => instantOf(msOf(MIDSUMMER) + Math.round(number * 86_400_000));
export const DEALER = idOf('dealer');
export const quota = (amount = 100, days = 7) =>
  silkStays({ quotas: [{ party: DEALER, quantity: kg(amount), window: { days } }] });

export async function openYard(officers: Record<string, 'steward' | 'keeper'> = { zara: 'steward', lena: 'keeper' }) {
  const town = await InMemoryTown.found();
  for (const [name, role] of Object.entries(officers)) await town.member(name, role);
  await town.settle(officeKeepingProcess);
  await town.member('mara');
  await town.party('dealer', 'external');
  await town.remove('dealer-agent', 'dealer');
  const place = await town.makes('kaito', RegisterPlace, { name: 'Shed', party: COMMUNITY });
  async function load(amount: number) {
    const id = await town.lot({ quantity: kg(amount) });
    await town.does('kaito', MoveLot, { lot: id, place });
    return id;
  }
  const lot = await load(1000);
  const terms = (amount: number, on: number) => ({
    to: DEALER,
    lines: [{ lot, quantity: kg(amount) }],
    occurredAt: day(on),
  });
  const tellCharter = (event: CharterEvent) => town.tell(CHARTER_STREAM, event);
  return Object.assign(town, {
    heap: lot,
    place,
    load,
    terms,
    tellCharter,
    async goTo(number: number) {
      await town.settle(takingSettlementProcess);
      town.clock.advanceTo(day(number));
    },
    repeal: (protocol: string) =>
      tellCharter({ type: 'ProtocolRepealed', data: { protocol, proposal: idOf('repeal'), charterRevision: 99 } }),
    raiseBarrier(until: number) {
      const scope = { materials: 'all', parties: 'all-external', exceptions: [] } as const;
      const barrier = { proposal: idOf(`barrier ${town.events().length}`), title: 'Blockade', reasons: '', scope };
      return tellCharter({
        type: 'BarrierRaised',
        data: { ...barrier, transit: 'return', until: day(until), charterRevision: 98 },
      });
    },
    sell: (amount: number, on: number) => town.makes('kaito', Sell, terms(amount, on)),
    report: (amount: number, on: number, more: Partial<ReportBreach> = {}) =>
      town.makes('kaito', ReportBreach, { ...terms(amount, on), ...more }),
    confirm: (breach: string, by = 'zara') => town.makes(by, ConfirmBreachReport, { breach }),
    async cancel(sale: string) {
      const correction = await town.makes('kaito', CancelSale, { sale, reason: 'A slip' });
      await town.does('lena', ConfirmSaleCorrection, { sale, correction });
    },
    breach: (id: string) => town.tables(breachesView).breach.get(id),
    countRefusals: () => countDeniedOffers(town.tables(defenceLogView), town.viewer('mara'), {}),
    caseFile: (subject: Subject, reader = 'mara') =>
      inquireIn(town.log, catalogue)(
        caseFileEntries,
        { subject, viewer: town.viewer(reader), isInvolved: false },
        town.log.head().position,
      ),
  });
}

export type Yard = Awaited<ReturnType<typeof openYard>>;

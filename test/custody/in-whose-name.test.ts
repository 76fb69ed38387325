// The record says in whose name something was done. Nobody can borrow the name of another party, or of the service.
import { beforeEach, describe, expect, test } from '@jest/globals';
import { RegisterContainer } from '#custody/containers/container.commands.ts';
import { ConfirmCorrection, CorrectEntry, DropCorrection } from '#custody/corrections/correction.commands.ts';
import { CountPlace } from '#custody/counts/count.commands.ts';
import { ExplainDifference } from '#custody/handovers/difference.commands.ts';
import { AddArrivalPhotos } from '#custody/handovers/photos.commands.ts';
import { MoveLot, SplitLot, WriteOff } from '#custody/heaps/heaps.commands.ts';
import { LapseForbiddenOffer, LapseForbiddenRequest } from '#custody/impact/grandfathering.commands.ts';
import { FileReport } from '#custody/limits/report.commands.ts';
import { ExtendLoan, RecordLoanReturn } from '#custody/loans/loan.commands.ts';
import { AcceptOffer, OfferCustody } from '#custody/lots/lot.commands.ts';
import { DeclineRequest, RequestMaterial, WithdrawRequest } from '#custody/lots/request.commands.ts';
import { RegisterPlace } from '#custody/movements/place.commands.ts';
import { RecordHandover } from '#custody/recorded-handovers/recorded-handover.commands.ts';
import { DescribeFacility } from '#custody/runs/facilities/facility.commands.ts';
import { RecordRun } from '#custody/runs/recording/run.commands.ts';
import { KeepTrust } from '#custody/trust/trust.commands.ts';
import { quantity } from '#kernel';
import { officeKeepingProcess } from '#community';
import { COMMUNITY, idOf, InMemoryTown, refusal } from './in-memory-town.ts';

const kg = (amount: number) => quantity(String(amount), 'KGM');
const school = idOf('school');
const mara = idOf('mara');

let town: InMemoryTown;
let lot: string;

beforeEach(async () => {
  town = await InMemoryTown.found();
  await town.member('mara');
  await town.party('museum', 'external');
  await town.party('school', 'external');
  lot = await town.lot({ quantity: kg(100) });
});

const offerToMara = (terms = {}) => town.makes('kaito', OfferCustody, { lot, to: mara, passes: 'custody', ...terms });
const requestBySchool = () => town.makes('school-agent', RequestMaterial, { party: school, lot, purpose: 'A scarf' });

describe('in the name of a party that has no part in it, nobody can', () => {
  async function isRefusedForMuseum<C extends object>(by: string, command: new () => C, body: C) {
    await town.appoint(by, 'museum');
    const sent = town.does(by, command, body, { onBehalfOf: idOf('museum') });
    expect((await refusal(sent)).name).toBe('InAnotherName');
  }

  async function moveToShed() {
    const place = await town.makes('kaito', RegisterPlace, { name: 'Shed', party: COMMUNITY });
    await town.does('kaito', MoveLot, { lot, place });
    return place;
  }

  test('add a place', () => isRefusedForMuseum('kaito', RegisterPlace, { name: 'Shed', party: COMMUNITY }));

  test('change a lot', () => isRefusedForMuseum('kaito', SplitLot, { lot, parts: [kg(10)] }));

  test('count stock', async () => {
    await isRefusedForMuseum('kaito', CountPlace, { place: await moveToShed(), lots: [{ lot, quantity: kg(99) }] });
  });

  test('pack a container', async () => {
    await isRefusedForMuseum('kaito', RegisterContainer, { name: 'Crate', place: await moveToShed(), lots: [lot] });
  });

  test('make, withdraw or decline a request', async () => {
    await isRefusedForMuseum('school-agent', RequestMaterial, { party: school, lot, purpose: 'A scarf' });
    const request = await requestBySchool();
    await isRefusedForMuseum('school-agent', WithdrawRequest, { request });
    await isRefusedForMuseum('kaito', DeclineRequest, { request });
  });

  test('record a handover', async () => {
    const to = await town.party('dealer', 'external');
    await town.remove('dealer-agent', 'dealer');
    await isRefusedForMuseum('kaito', RecordHandover, { lot, to, passes: 'ownership-and-custody' });
  });

  test('add photos of a load that arrived short, or explain the difference', async () => {
    const transfer = await offerToMara();
    await town.does('mara', AcceptOffer, { lot, transfer, arrived: kg(60) });
    await isRefusedForMuseum('mara', AddArrivalPhotos, { lot, transfer, evidence: [] });
    await isRefusedForMuseum('kaito', ExplainDifference, { lot, transfer, agrees: true, explanation: 'It dried.' });
  });

  test('extend a loan, record its return or write it off', async () => {
    await town.does('mara', AcceptOffer, { lot, transfer: await offerToMara({ loan: { until: '2147-07-01' } }) });
    await isRefusedForMuseum('kaito', ExtendLoan, { lot, until: '2147-08-01' });
    await isRefusedForMuseum('kaito', RecordLoanReturn, { lot });
    await isRefusedForMuseum('kaito', WriteOff, { lot, cause: 'lost', reason: 'Never came back' });
  });

  test('correct an entry, or answer a correction', async () => {
    await town.member('lena', 'keeper');
    await town.settle(officeKeepingProcess);
    const mistake = { lot, quantity: kg(10), reason: 'One zero too many' };
    await isRefusedForMuseum('lena', CorrectEntry, mistake);
    const correction = await town.makes('lena', CorrectEntry, mistake);
    await isRefusedForMuseum('kaito', ConfirmCorrection, { correction });
    await isRefusedForMuseum('kaito', DropCorrection, { correction });
  });

  test('file a report', async () => {
    await town.enact('accounts', {
      kind: 'reporting',
      id: 'weekly',
      materials: ['biosilk'],
      report: 'its use',
      every: { days: 7 },
    });
    await isRefusedForMuseum('mara', FileReport, {
      party: mara,
      protocol: 'accounts',
      clause: 'weekly',
      statement: 'A scarf',
    });
  });

  test('describe a facility, or record its run', async () => {
    const facility = await town.party('loom', 'facility');
    await isRefusedForMuseum('loom-agent', DescribeFacility, { facility, type: 'bioloom', state: 'in-use' });
    const outputs = [{ material: 'pet-flakes', quantity: kg(100) }];
    await isRefusedForMuseum('loom-agent', RecordRun, { facility, inputs: [{ lot }], outputs });
  });
});

describe('only the service, and no keeper, can', () => {
  const because = { protocol: 'silk-stays', charterRevision: 2, clauses: ['silk'] };

  async function isRefusedToKeeper<C extends object>(command: new () => C, body: C) {
    expect((await refusal(town.does('kaito', command, body))).name).toBe('OnlyTheServiceLapses');
  }

  test('let a forbidden offer lapse', async () =>
    isRefusedToKeeper(LapseForbiddenOffer, { lot, transfer: await offerToMara(), because }));

  test('let a forbidden request lapse', async () =>
    isRefusedToKeeper(LapseForbiddenRequest, { request: await requestBySchool(), because }));

  test('take a lot in trust', () => isRefusedToKeeper(KeepTrust, { lot, person: mara }));
});

// Every property that changes what a custody event means changes its sentence.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, jest, test } from '@jest/globals';
import { createEventDescriber, type DescribeEvent } from '#web/pages/history/record/sentences.ts';
import { toPlainText } from '#messages';
import { wordsIn } from '#web/site/words.ts';
import type { Visit } from '#web/visit.ts';
import { Visits } from '#web/visits.ts';
import { eventTextsOf } from '#web/words/event-texts.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';

let town: TownWithYard;
let tell: DescribeEvent;
/** What a case's `$name` stands for, and the properties that all cases share. */
let known: Record<string, string>;
let shared: object;

beforeAll(async () => {
  town = await openTownWithYard();
  const { kim, lee, mara, meridian, community, loom } = town;
  const material = await town.material();
  const lot = await town.lot(material, 100);
  const transfer = await town.makes(kim, `POST /lots/${lot}/offers`, { to: meridian, passes: 'ownership-and-custody' });
  await town.enacts('stays', [
    { kind: 'untouchable', id: 'stays', materials: [await town.material('Tin')], parties: 'all-external' },
  ]);
  known = { $kim: kim.id, $lee: lee.id, $mara: mara.id, $meridian: meridian };
  const ids = Object.fromEntries(['correction', 'count', 'run', 'sale', 'request'].map((name) => [name, randomUUID()]));
  const ends = {
    from: community,
    owner: community,
    custodian: community,
    to: meridian,
    passes: 'ownership-and-custody',
  };
  shared = { lot, material, transfer, facility: loom, party: meridian, ...ends, ...ids };
  const begin = jest.spyOn(town.service.service.edge.app.get(Visits), 'begin');
  await (await browserOf(town.service, kim.id)).open('/record');
  tell = await createEventDescriber((await begin.mock.results.at(-1)?.value) as Visit);
  begin.mockRestore();
});
afterAll(() => town.close());

const booked = (cause: string, change: number, more: object = {}) => ({
  cause,
  change: kg(change),
  left: kg(50),
  ...more,
});
const partOf = (kind: string) => ({ partOf: { kind, id: 'id' } });
const corrected = (cause: string, to: number) => ({ cause, was: kg(100), quantity: kg(to), proposedBy: '$kim' });
const counted = (outcome: string) => ({ counted: kg(80), book: kg(100), outcome });
const entered = { entered: { by: '$kim', for: ['$meridian'] } };
const loan = { loan: { lender: '$mara' }, passes: 'custody' };
const arrival = { arrived: kg(90) };
const factor = (unit: string, from?: string) => ({ unit, avoided: kg(2), from });

/** Kim is the actor. `L` is the lot. */
const CASES: readonly (readonly [type: string, data: object, sentence: string])[] = [
  ['QuantityBooked', booked('taken', -20), 'Taken from lot L without permission: 20 kg of glass, leaving 50 kg.'],
  ['QuantityBooked', booked('taken', 20), 'Recovered and returned to lot L: 20 kg of glass, making 50 kg.'],
  ['QuantityBooked', booked('taken', 20, { corrects: 1 }), 'A correction changed lot L by 20 kg, to 50 kg.'],
  ['QuantityBooked', booked('lost', 20, { corrects: 1, ...partOf('count') }), 'A correction changed lot L by 20 kg'],
  ['QuantityBooked', booked('found', 20), 'Found and added to lot L: 20 kg of glass, making 50 kg.'],
  ['QuantityBooked', booked('lost', -20), 'Lost from lot L: 20 kg of glass, leaving 50 kg.'],
  ['QuantityBooked', booked('used', -20), 'Used from lot L: 20 kg of glass, leaving 50 kg.'],
  ['QuantityBooked', booked('disposed', -20), 'Disposed of from lot L: 20 kg of glass, leaving 50 kg.'],
  ['QuantityBooked', booked('lost', -20, partOf('count')), 'A count found lot L 20 kg short, leaving 50 kg.'],
  ['QuantityBooked', booked('found', 20, partOf('count')), 'A count found lot L 20 kg over, making 50 kg.'],
  ['QuantityBooked', booked('lost', -20, partOf('transfer')), 'Lot L was 20 kg short on arrival, as reported by Kim.'],
  ['QuantityBooked', booked('found', 20, partOf('transfer')), 'Lot L was 20 kg over on arrival, as reported by Kim.'],
  ['LotRegistered', {}, 'Rivermouth took in 100 kg of glass as lot L. Entered by Kim.'],
  ['LotRegistered', { cause: 'made' }, 'Rivermouth made 100 kg of glass as lot L.'],
  ['LotRegistered', { cause: 'found' }, 'Rivermouth entered 100 kg of glass as stock that was already here, in lot L.'],
  ['LotRegistered', { owner: '$mara' }, 'as lot L. The lot belonged to Mara.'],
  ['LotPacked', { container: null }, 'Lot L was taken out of its container.'],
  ['CustodyOffered', {}, 'Rivermouth offered 100 kg of glass (lot L) to Meridian. Entered by Kim.'],
  ['CustodyOffered', { passes: 'custody' }, 'to Meridian. The offer did not include ownership.'],
  ['CustodyOffered', loan, 'Rivermouth offered to lend 100 kg of glass (lot L) to Meridian.'],
  ['CustodyOffered', { loan: { returnBy: '2147-06-01T23:00:00.000Z' } }, 'to Meridian until Thursday 1 June'],
  ['OfferAccepted', {}, 'Meridian accepted 100 kg of glass (lot L) from Rivermouth. Entered by Kim.'],
  ['OfferAccepted', { passes: 'custody' }, 'from Rivermouth. Ownership did not change.'],
  ['OfferAccepted', loan, 'Meridian accepted 100 kg of glass (lot L) as a loan from Rivermouth.'],
  ['OfferAccepted', { arrival }, '100 kg of glass sent, 90 kg arrived. Entered by Kim.'],
  ['OfferAccepted', { arrival, ...loan }, 'as a loan from Rivermouth: 100 kg of glass sent, 90 kg arrived.'],
  ['OfferAccepted', { arrival: { ...arrival, refused: kg(30) } }, '90 kg arrived. Refused on arrival: 30 kg.'],
  [
    'OfferAccepted',
    { ...entered, ...loan },
    'Kim recorded a loan of 100 kg of glass (lot L) from Rivermouth to Meridian',
  ],
  ['OfferAccepted', { ...entered, arrival }, 'without confirmation from Meridian. Recorded on arrival: 90 kg.'],
  ['OfferLapsed', {}, 'The offer of lot L to Meridian ended without being accepted.'],
  ['OfferLapsed', { because: { protocol: 'stays' } }, 'ended, because the protocol “stays” forbids it.'],
  [
    'WeightStated',
    { arrived: kg(100), proposedBy: '$lee' },
    'Lee recorded that the scale of Meridian showed 100 kg for lot L, as was sent. Confirmed by Kim.',
  ],
  ['DifferenceExplained', { agrees: true }, 'Kim accepted the difference in weight'],
  ['DifferenceExplained', { agrees: false }, 'Kim disputed the difference in weight'],
  ['StayJudged', { clauses: [] }, 'Lot L was within its time limit'],
  ['StayJudged', { clauses: [{}] }, 'had kept lot L for longer than allowed.'],
  ['CorrectionProposed', corrected('intake', 90), 'Kim proposed a correction in lot L, from 100 kg to 90 kg.'],
  ['CorrectionProposed', corrected('arrival', 90), 'Kim proposed to correct how much of lot L arrived'],
  ['CorrectionProposed', corrected('intake', 0), 'Kim proposed to strike out an entry of 100 kg in lot L.'],
  ['CorrectionMade', corrected('intake', 90), 'Kim corrected an entry of lot L from 100 kg to 90 kg.'],
  ['CorrectionMade', corrected('arrival', 0), 'Kim corrected how much of lot L arrived, from 100 kg to 0 kg.'],
  [
    'CorrectionMade',
    corrected('taken', 0),
    'Kim struck out an entry of 100 kg in lot L. The entry had recorded a theft.',
  ],
  ['CorrectionMade', corrected('recovered', 90), 'to 90 kg. The entry had recorded a recovery.'],
  ['LotCounted', counted('booked'), '80 kg, against 100 kg in the books. Entered by Kim.'],
  ['LotCounted', counted('waiting'), 'The difference was not booked yet.'],
  ['LotCounted', counted('locked'), 'in the books. The difference was not booked.'],
  ['CountedLotReviewed', counted('dismissed'), 'in the books. The difference was not booked.'],
  ['RunCorrectionProposed', { by: '$kim', state: 'balanced' }, 'Kim proposed a correction to a run at Loom.'],
  ['RunCorrectionProposed', { by: '$kim', state: 'struck-out' }, 'Kim proposed to strike out a run at Loom.'],
  ['RunCorrected', { by: '$lee', state: 'balanced' }, 'Lee corrected a run at Loom. Confirmed by Kim.'],
  ['RunCorrected', { by: '$lee', state: 'struck-out' }, 'Lee struck out a run at Loom. Confirmed by Kim.'],
  [
    'SaleRecorded',
    { lines: [{ material: 'tin', quantity: kg(5) }], waits: true },
    'Kim began a sale or gift of 5 kg of tin',
  ],
  [
    'SaleRecorded',
    { lines: [{ material: 'tin', quantity: kg(5) }], proposedBy: '$lee' },
    'Lee recorded a sale or gift of 5 kg of tin to Meridian. Confirmed by Kim.',
  ],
  ['PriceSet', { proposedBy: '$kim' }, 'Kim changed the price of glass (lot L)'],
  ['SaleCorrectionProposed', { proposedBy: '$kim' }, 'Kim proposed new weights or prices'],
  ['SaleCorrectionProposed', { proposedBy: '$kim', cancellation: {} }, 'Kim proposed to cancel a sale'],
  ['BringerCorrected', { member: '$mara', former: '$lee' }, 'Kim recorded that Mara brought lot L, not Lee.'],
  ['BringerCorrected', { member: '$mara' }, 'Kim recorded that Mara brought lot L.'],
  ['BringerCorrected', { former: '$lee' }, 'Kim recorded that Lee did not bring lot L.'],
  ['SourceCorrected', { former: '', provenance: 'Quay' }, 'Kim entered “Quay” as the source of lot L.'],
  ['SourceCorrected', { former: 'Mill', provenance: 'Quay' }, 'from “Mill” to “Quay”.'],
  ['ReportOwed', { protocol: 'stays', due: '2147-06-01T12:00:00.000Z' }, 'Meridian had until'],
  ['ReportOwed', { protocol: 'stays' }, 'Meridian no longer had to report'],
  ['Co2eFactorSet', factor('LTR'), 'to 2 kg per litre.'],
  ['Co2eFactorSet', factor('H87', '2147-01-01'), 'to 2 kg per piece, from 1 January 2147.'],
];

test.each(CASES)('%s %j', (type, given, sentence) => {
  const data: unknown = JSON.parse(
    JSON.stringify({ ...shared, ...given }),
    (_, value: string) => known[value] ?? value,
  );
  const recorded = { position: Infinity, stream: '', revision: 0, time: 0, commandId: '', actor: town.kim.id };
  const told = toPlainText(tell({ ...recorded, type, data }));
  const plain = told.replaceAll(/\p{Cf}/gu, '').replaceAll(/\s/g, ' ');
  expect(plain.replaceAll(/(?<=[Ll]ot )[0-9a-f]{4} [0-9a-f]{4}/g, 'L')).toContain(sentence);
});

test('German declines the word for somebody whom it cannot name', async () => {
  const begin = jest.spyOn(town.service.service.edge.app.get(Visits), 'begin');
  const { cookie } = await browserOf(town.service, town.kim.id);
  await new Browser(town.url, { 'accept-language': 'de', cookie }).open('/record');
  const tellInGerman = await createEventDescriber((await begin.mock.results.at(-1)?.value) as Visit);
  begin.mockRestore();
  const recorded = { position: Infinity, stream: '', revision: 0, time: 0, commandId: '', actor: randomUUID() };
  const told = tellInGerman({ ...recorded, type: 'NameCorrected', data: { person: randomUUID() } });
  expect(toPlainText(told)).toBe('Der Name von jemandem wurde berichtigt.');
});

test.each(['de', 'pt', 'pt-BR'] as const)('variants are tried in the same order in %s', (language) => {
  const keysIn = (one: Parameters<typeof wordsIn>[0]) => Object.keys(eventTextsOf(wordsIn(one)).recordSentences);
  expect(keysIn(language)).toEqual(keysIn('en'));
});

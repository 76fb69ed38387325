// The wording and drawings of the material pages: a lot's owner and history, the stock, and each material's look.
import { describe, expect, test } from '@jest/globals';
import { PUBLIC, type PartyEvent, type PersonEvent } from '#community';
import { materialCustodyView, type Balances, type LinkRow, type LotRow, Span } from '#custody';
import { after, msOf, type Event, type Instant, type Viewer } from '#kernel';
import { toPlainText } from '#messages';
import { patternStyleOf } from '#web/kit/material.tsx';
import { placeLabels, splitIntoStays, axisTicks } from '#web/pages/custody/custody-chain/custody-timeline.ts';
import {
  describeEventsSinceViewedTime,
  lotHeadingOf,
  custodyTimelineMarks,
  describeOrigin,
  describeCustodyLink,
} from '#web/pages/custody/lots/lot.ts';
import { stockListHref, parseLotFilters, summariseStock } from '#web/pages/custody/lots/stock.ts';
import { NOON, recorded } from '../../../../support/given.ts';
import { tablesAfter } from '../../../../support/memory-tables.ts';
import { COMMUNITY, reader, type Reading } from '../../../reader.ts';

const linked = (person: string, name: string): PersonEvent => ({
  type: 'PersonLinked',
  data: { person, name: name, again: false, purpose: 'member' },
});
const party = (id: string, name: string, kind: 'facility' | 'carrier' | 'external'): PartyEvent => ({
  type: 'PartyRegistered',
  data: { party: id, kind, name },
});
const PEOPLE: readonly Event[] = [
  linked('zara', 'Zara Okonkwo'),
  linked('hana', 'Hana Xu'),
  { type: 'MemberAdmitted', data: { person: 'zara', roles: ['member'], as: 'admitted' } },
  party('ground', 'Carnival Ground', 'facility'),
  party('tidal', 'Tidal Carriers', 'carrier'),
  party('meridian', 'Meridian', 'external'),
];
const MEMBER: Viewer = { person: 'zara', linked: true, member: true, roles: ['member'], parties: [] };
const OUTSIDER: Viewer = { ...PUBLIC, person: 'lucan', linked: true, parties: ['meridian'] };
const as = (viewer: Viewer, more: Reading = {}) => reader({ viewer, events: PEOPLE, ...more });

const catalogue = tablesAfter(
  materialCustodyView,
  recorded([
    { type: 'MaterialRegistered', data: { material: 'glass', name: 'Glass cullet', wasteCode: '191205' } },
    {
      type: 'MaterialRegistered',
      data: { material: 'silk', name: 'Biosilk, spun from bioplastic', productClass: 'silk' },
    },
  ]),
);

const LOT: LotRow = {
  key: 'c22e3d1c-0000',
  number: 'c22e3d1c',
  since: 9,
  material: 'glass',
  amount: '4300',
  unit: 'KGM',
  method: 'weighed',
  instrument: null,
  ticket: null,
  owner: COMMUNITY,
  custodian: 'ground',
  inTrustFor: null,
  place: null,
  container: null,
  mergedInto: null,
  madeOf: null,
  heldFrom: NOON,
  limitsFrom: NOON,
  location: 'Carnival Ground',
  provenance: 'a dissolved warehouse',
  model: 'segregated',
  transfer: null,
  offeredTo: null,
  requests: [],
  leaveBy: null,
  overdue: null,
};
const link = (custodian: string, at: Instant, more: Partial<LinkRow> = {}): LinkRow => ({
  key: `${at}.0`,
  since: 9,
  lot: LOT.key,
  how: 'handed-over',
  custodian,
  from: COMMUNITY,
  owner: COMMUNITY,
  formerOwner: null,
  by: custodian,
  offeredBy: null,
  confirmedBy: [],
  transfer: 't',
  at,
  ...more,
});
const intake = link(COMMUNITY, NOON, { how: 'taken-in', from: null, by: 'zara' });

describe('a lot is described', () => {
  const called = (row: Partial<LotRow>, viewer = MEMBER, more?: Reading) =>
    toPlainText(lotHeadingOf(as(viewer, more), catalogue, { ...LOT, ...row })).replaceAll('\u00a0', ' ');

  test('by its material, holder and owner, from the reader’s point of view', () => {
    expect(called({})).toBe('4,300 kg of glass cullet, held by Carnival Ground and owned by all of us');
    expect(called({ owner: 'ground' })).toBe('4,300 kg of glass cullet, held and owned by Carnival Ground');
    expect(called({ custodian: 'tidal', owner: 'zara' })).toBe(
      '4,300 kg of glass cullet, on its way with Tidal Carriers and owned by you',
    );
    expect(called({ material: 'silk', amount: '377' })).toBe(
      '377 kg of biosilk, spun from bioplastic, held by Carnival Ground and owned by all of us',
    );
    expect(called({}, OUTSIDER)).toBe('4,300 kg of glass cullet, held by Carnival Ground and owned by Rivermouth');
    expect(called({}, MEMBER, { language: 'de' })).toBe(
      '4.300 kg Glass cullet, in Verwahrung von Carnival Ground, Eigentum von uns allen',
    );
  });

  test('by its source, and by its place if that was not already mentioned', () => {
    expect(describeOrigin(as(MEMBER), LOT, intake)).toBe('Source: a dissolved warehouse · Weighed: 21 June');
    expect(describeOrigin(as(MEMBER), { ...LOT, location: 'East yard' }, undefined)).toBe(
      'Place: East yard · Source: a dissolved warehouse',
    );
  });

  test('as estimated or mixed, if it is', () => {
    expect(describeOrigin(as(MEMBER), { ...LOT, method: 'estimated', model: 'mass-balance' }, intake)).toBe(
      'Source: a dissolved warehouse · Estimated: 21 June · Mixed with others',
    );
    expect(describeOrigin(as(MEMBER), LOT, intake, true)).toBe('Source: several loads');
  });
});

describe('the record of who signed', () => {
  const handover = link('ground', after(NOON, { hours: 2 }), {
    by: 'hana',
    offeredBy: 'zara',
    confirmedBy: ['hana'],
    owner: 'ground',
    formerOwner: COMMUNITY,
  });
  const said = (viewer: Viewer) => [handover, intake].map((one) => describeCustodyLink(as(viewer), one, 'weighed'));

  test('shows names to readers who may see them, latest handover first', () => {
    expect(said(MEMBER)).toEqual([
      'Zara Okonkwo handed it to Hana Xu, for Carnival Ground. Hana Xu confirmed it. Ownership passed to Carnival Ground.',
      'Zara Okonkwo weighed it in, for all of us.',
    ]);
  });

  test('shows other readers only the party', () => {
    expect(said(OUTSIDER)).toEqual([
      'Rivermouth handed it to Carnival Ground. Ownership passed to Carnival Ground.',
      'Rivermouth weighed it in.',
    ]);
  });

  test('marks the past moments at which the lot can be viewed', () => {
    expect(custodyTimelineMarks(as(MEMBER), [intake, handover]).map(({ title }) => title)).toEqual([
      'Came in',
      'Carnival Ground',
    ]);
  });

  test('tells a reader of the past where the lot has gone since', () => {
    const present = {
      chain: [
        { ...intake, since: 3 },
        { ...handover, since: 40 },
        { ...link('tidal', after(NOON, { hours: 5 })), since: 50 },
      ],
      bindings: [],
    };
    expect(describeEventsSinceViewedTime(as(MEMBER, { asOf: 20 }), [], present).map(({ text }) => text)).toEqual([
      'It went to Carnival Ground.',
      'It went to Tidal Carriers, and is still there.',
    ]);
  });
});

describe('the custody bar', () => {
  const days = (n: number): Instant => after(NOON, { days: n });
  const until = msOf(days(100));
  const span = (custodian: string, from: Instant) => ({ custodian, owner: COMMUNITY, from }) as Span;
  const first = span(COMMUNITY, NOON);
  const chain = [
    first,
    span('ground', days(50)),
    span('tidal', days(80)),
    span('ground', after(days(80), { hours: 2 })),
  ];

  test('has a segment for each stay, and the ownership bar has one for each owner', () => {
    expect(
      splitIntoStays(chain, 'custodian', until).map(({ party: who, at, part }) => [
        who,
        Math.round(at * 100),
        Math.round(part * 100),
      ]),
    ).toEqual([
      [COMMUNITY, 0, 50],
      ['ground', 50, 30],
      ['tidal', 80, 0],
      ['ground', 80, 20],
    ]);
    expect(splitIntoStays(chain, 'owner', until)).toMatchObject([{ party: COMMUNITY, at: 0, part: 1 }]);
    expect(splitIntoStays([], 'owner', until)).toEqual([]);
  });

  test('has labels above it, and below it for segments that are too short', () => {
    expect(
      placeLabels(splitIntoStays(chain, 'custodian', until), () => 'Carnival Ground')?.map(({ label }) => label),
    ).toEqual(['above', 'above', 0, 'above']);
  });

  test('uses a list instead when there are too many labels', () => {
    const many = Array.from({ length: 12 }, (_, n) => span(`party-${n}`, days(80 + n)));
    expect(
      placeLabels(splitIntoStays([first, ...many], 'custodian', until), (who) => `The place called ${who}`),
    ).toBeUndefined();
  });

  test('has as many dates below it as can be read', () => {
    for (const length of [1, 20, 60, 300, 900, 9_000]) {
      const ticks = axisTicks(msOf(NOON), msOf(days(length)));
      expect(ticks.length).toBeLessThan(32);
      expect(ticks.every(({ at }) => at > 0 && at < 1)).toBe(true);
    }
  });
});

describe('the stock', () => {
  const balances: Balances = {
    balanced: [
      { material: 'glass', quantity: { amount: '4300', unit: 'KGM' }, lots: 2 },
      { material: 'silk', quantity: { amount: '430', unit: 'KGM' }, lots: 1 },
    ],
    unbalanced: [{ material: 'silk', quantity: { amount: '12000', unit: 'LTR' }, lots: 1 }],
  };
  const headed = (asked: Parameters<typeof summariseStock>[2], of = balances, viewer = MEMBER) =>
    toPlainText(summariseStock(as(viewer), catalogue, asked, of).heading);

  test('is headed by its weight, or by its lots if none has a weight', () => {
    expect(headed({})).toBe('We have 4,730 kg in stock.');
    expect(headed({}, { ...balances, balanced: [] })).toBe('We have 1 lot in stock.');
    expect(headed({ custodian: 'ground' })).toBe('Carnival Ground holds 4,730 kg.');
    expect(
      headed({ owner: COMMUNITY, material: 'glass' }, { balanced: balances.balanced.slice(0, 1), unbalanced: [] }),
    ).toBe('The community owns 4,300 kg of glass cullet.');
    expect(headed({ custodian: 'zara', material: 'silk' }, { balanced: [], unbalanced: balances.unbalanced })).toBe(
      'You hold 1 lot of biosilk, spun from bioplastic.',
    );
    expect(headed({}, balances, OUTSIDER)).toMatch(/^Yours, or on offer to you: /);
  });

  test('is compared by mass, and thousands of litres are shown as cubic metres', () => {
    const { weighed, unweighed } = summariseStock(as(MEMBER), catalogue, {}, balances);
    expect(weighed.map(({ name, part }) => [name, part])).toEqual([
      ['Glass cullet', 1],
      ['Biosilk, spun from bioplastic', 0.1],
    ]);
    expect(unweighed).toMatchObject([{ name: 'Biosilk, spun from bioplastic', amount: '12 m³' }]);
  });

  test('is filtered by a form that ignores empty fields', () => {
    const query = { search: ' quay ', material: '', custodian: 'nobody', owner: COMMUNITY };
    expect(parseLotFilters({ query })).toEqual({
      search: 'quay',
      material: undefined,
      custodian: undefined,
      owner: COMMUNITY,
    });
    expect(stockListHref(as(MEMBER), parseLotFilters({ query }))).toBe(`/lots?search=quay&owner=${COMMUNITY}`);
    expect(stockListHref(as(MEMBER, { asOf: 7 }), {})).toBe('/lots?asOf=7');
  });
});

test('each material has a look of its own, worked out from its code and always the same', () => {
  const codes = [
    'tyres',
    'bricks',
    'slate',
    'zinc-scrap',
    'cork',
    'paper',
    'mixed-plastics',
    'batteries',
    'wool',
    'gypsum',
    'glass-cullet',
    'timber',
    'biosilk',
  ];
  const looks = codes.map((code) => JSON.stringify(patternStyleOf(code)));
  expect(new Set(looks).size).toBe(codes.length);
  expect(codes.map((code) => JSON.stringify(patternStyleOf(code)))).toEqual(looks);
});

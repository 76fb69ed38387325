// Who may publish, change and withdraw a documentary, and what it needs.
import { expect, test } from '@jest/globals';
import type { DocumentaryEvent } from '#chronicle/documentaries/documentary.events.ts';
import { publishDocumentaryDecider, withdrawDocumentaryDecider } from '#chronicle/documentaries/documentary.ts';
import { totalsBetween } from '#chronicle/documentaries';
import { derivedId } from '#kernel';
import { COMMAND, given } from '../../support/given.ts';

const documentary = derivedId(COMMAND);
const contents = { title: 'Our year', stories: ['second', 'first'] };
const year = { from: '2147-01-01', to: '2147-12-31' };
const published: DocumentaryEvent = { type: 'DocumentaryPublished', data: { documentary, ...contents } };
const withdrawn: DocumentaryEvent = { type: 'DocumentaryWithdrawn', data: { documentary } };
const WRITER = { mayWrite: true, unpublished: [] };

test('a chronicler publishes stories in an order they choose', () => {
  given(publishDocumentaryDecider, WRITER).when('PublishDocumentary', contents).then(published);
});

test('a report needs no stories', () => {
  given(publishDocumentaryDecider, published, WRITER)
    .when('ChangeDocumentary', { documentary, title: 'Report', ...year })
    .then({
      type: 'DocumentaryChanged',
      data: {
        documentary,
        title: 'Report',
        stories: [],
        period: year,
        countsByDay: true,
        isGross: true,
        saysProposed: true,
      },
    });
});

test('a report from before the dashboard keeps its figures until its period is changed', () => {
  const report = { documentary, title: 'Report', stories: [] };
  const old: DocumentaryEvent = { type: 'DocumentaryPublished', data: { ...report, period: year } };
  const half = { ...year, to: '2147-06-30' };
  given(publishDocumentaryDecider, old, WRITER)
    .when('ChangeDocumentary', { ...report, ...year, title: 'Mended' })
    .then({ type: 'DocumentaryChanged', data: { ...report, period: year, title: 'Mended' } });
  given(publishDocumentaryDecider, old, WRITER)
    .when('ChangeDocumentary', { ...report, ...half })
    .then({
      type: 'DocumentaryChanged',
      data: { ...report, period: half, countsByDay: true, isGross: true, saysProposed: true },
    });
});

test.each([
  ['NotAChronicler', contents, { mayWrite: false }],
  ['ChapterNotPublished', contents, { unpublished: ['first'] }],
  ['DocumentaryEmpty', { title: 'Nothing' }, {}],
  ['PeriodUnclear', { ...contents, from: year.from }, {}],
  ['PeriodUnclear', { ...contents, to: year.to }, {}],
  ['PeriodUnclear', { ...contents, from: year.to, to: year.from }, {}],
  ['TooManyYears', { ...contents, ...year, from: '1147-01-01' }, {}],
])('%s refuses %j', (name, command, context) => {
  given(publishDocumentaryDecider, { ...WRITER, ...context })
    .when('PublishDocumentary', command)
    .thenRefused(name);
});

test('only a chronicler withdraws one, and then it cannot be brought back', () => {
  given(withdrawDocumentaryDecider, published, { mayWrite: false })
    .when('WithdrawDocumentary', { documentary })
    .thenRefused('NotAChronicler');
  given(withdrawDocumentaryDecider, published, WRITER).when('WithdrawDocumentary', { documentary }).then(withdrawn);
  given(publishDocumentaryDecider, published, withdrawn, WRITER)
    .when('ChangeDocumentary', { documentary, ...contents })
    .thenRefused('NoSuchDocumentary');
});

test('a period’s tonnage is what moved in it, and the stock at its end', () => {
  const masses = (...amounts: readonly string[]) => {
    const kg = (index: number) => ({ amount: amounts[index] as string, unit: 'KGM' as const });
    return { takenIn: kg(0), made: kg(1), handedOut: kg(2), inStock: kg(3) };
  };
  const soldOut = { material: 'tin', name: 'Tin', ...masses('0.1', '0', '0.1', '0') };
  const glass = { material: 'glass', name: 'Glass', ...masses('0.2', '5', '1', '4.2') };
  const start = { ...masses('0.1', '0', '0.1', '0'), refusals: 2, deniedOffers: 1, materials: [soldOut] };
  const end = { ...masses('0.3', '5', '1.1', '4.2'), refusals: 3, deniedOffers: 5, materials: [soldOut, glass] };
  expect(totalsBetween(start, end)).toEqual({
    ...masses('0.2', '5', '1', '4.2'),
    refusals: 1,
    deniedOffers: 4,
    materials: [glass],
  });
});

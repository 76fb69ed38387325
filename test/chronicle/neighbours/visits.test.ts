// What of a visit to a neighbour goes on record, and what of its bulletin is believed.
import { describe, expect, test } from '@jest/globals';
import { after } from '#kernel';
import { parseBulletin } from '#chronicle/neighbours/bulletin.ts';
import type { NeighbourEvent } from '#chronicle/neighbours/neighbour.events.ts';
import { neighbourVisitDecider, neighbourDecider } from '#chronicle/neighbours/neighbour.ts';
import type { Verdict } from '#history/proofs';
import { given, NOON } from '../../support/given.ts';
import { VISITOR } from '../../support/visitor.ts';

const neighbour = 'quay';
const named = { neighbour, name: 'North Quay', address: 'https://quay.example' };
const bulletin = { name: 'North Quay', rules: [], stories: [], rallies: [] };
const kept = { note: 'seven', size: 7 };
const later = { note: 'nine', size: 9 };
const known: NeighbourEvent[] = [
  { type: 'NeighbourAdded', data: { ...named, publicKey: 'key' } },
  { type: 'NeighbourWitnessed', data: { neighbour, checkpoint: kept } },
  { type: 'NeighbourNewsRead', data: { neighbour, bulletin } },
];
const missed: NeighbourEvent = { type: 'NeighbourMissed', data: { ...named, trouble: 'silent' } };
const back: NeighbourEvent = { type: 'NeighbourReachedAgain', data: named };
const changed: NeighbourEvent = {
  type: 'NeighbourHistoryChanged',
  data: { ...named, breach: 'rewritten', before: kept, after: later },
};

const TOMORROW = { now: after(NOON, { days: 1 }) };
const VISIT = 'RecordNeighbourVisit';
const found = (verdict: Verdict) => ({
  neighbour,
  bulletin,
  seen: { verdict, checkpoint: later, compared: kept.note },
});
const silence = { neighbour, trouble: 'silent' } as const;
const past = (...more: NeighbourEvent[]) => given(neighbourVisitDecider, [...known, ...more]);

describe('a visit', () => {
  test.each(['unchanged', 'lagging'] as const)('records nothing if the log is %s', (verdict) => {
    past().when(VISIT, found(verdict), TOMORROW).thenNothing();
  });

  test('keeps one checkpoint a day of a log that grows', () => {
    past().when(VISIT, found('grown')).thenNothing();
    past()
      .when(VISIT, found('grown'), TOMORROW)
      .then({ type: 'NeighbourWitnessed', data: { neighbour, checkpoint: later } });
  });

  test('records a rewritten history at once, with both checkpoints', () => {
    past().when(VISIT, found('rewritten')).then(changed);
  });

  test('does not record what another replica has just recorded', () => {
    past(changed).when(VISIT, found('rewritten')).thenNothing();
  });

  test('records once that a neighbour is gone, and once that it is back', () => {
    past().when(VISIT, silence).then(missed);
    past(missed).when(VISIT, silence, TOMORROW).thenNothing();
    past(missed).when(VISIT, found('unchanged')).then(back);
  });

  test('records a flapping neighbour as gone at most once a day', () => {
    past(missed, back).when(VISIT, silence).thenNothing();
    past(missed, back).when(VISIT, silence, TOMORROW).then(missed);
  });

  test('records nothing of a neighbour that was removed meanwhile', () => {
    past({ type: 'NeighbourRemoved', data: named }).when(VISIT, found('rewritten')).thenNothing();
  });
});

describe('a bulletin', () => {
  const rule = { id: 'copper-stays', title: 'Copper stays', at: NOON };

  test('is cut down to five of each kind, and to what this version knows', () => {
    const rules = Array.from({ length: 9 }, () => ({ ...rule, url: 'https://elsewhere.example' }));
    expect(parseBulletin({ ...bulletin, rules, songs: [] })).toEqual({ ...bulletin, rules: Array(5).fill(rule) });
  });

  test('loses characters that would garble the page', () => {
    expect(parseBulletin({ ...bulletin, name: 'North\u0000\u202eQuay\ud800' }).name).toBe('North Quay\ufffd');
  });

  test.each<[string, unknown]>([
    ['nothing', null],
    ['a blank name', { ...bulletin, name: ' ' }],
    ['no list', { ...bulletin, rallies: {} }],
    ['an id that is a path', { ...bulletin, stories: [{ ...rule, id: '../sign-in' }] }],
    ['an endless title', { ...bulletin, rules: [{ ...rule, title: 'x'.repeat(1_001) }] }],
    ['no time', { ...bulletin, rules: [{ ...rule, at: 'soon' }] }],
    ['a time beyond the calendar', { ...bulletin, rules: [{ ...rule, at: '9999-12-31T23:59:59-23:00' }] }],
  ])('with %s is not understood', (_, json) => {
    expect(() => parseBulletin(json)).toThrow('did not answer as a Biolithic community would');
  });
});

test('a member who is no steward cannot add a neighbour', () => {
  given(neighbourDecider, { viewer: { ...VISITOR, member: true, roles: ['member', 'keeper'] } })
    .when('AddNeighbour', { ...named, publicKey: 'key' })
    .thenRefused('StewardRequired');
});

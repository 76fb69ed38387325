// Conflicts between a new text and the protocols in force.
import { expect, test } from '@jest/globals';
import { findProtocolConflicts, type Binding, type Clause, type Untouchable } from '#community';
import { NOON } from '../../support/given.ts';

const untouchable = (more: Partial<Untouchable> = {}): Clause => ({
  kind: 'untouchable',
  id: 'silk',
  materials: ['silk'],
  parties: 'all-external',
  exceptions: [],
  ...more,
});
const text = (protocol: string, ...clauses: readonly Clause[]): Binding => ({ protocol, title: protocol, clauses });
const conflicts = (draft: Clause, inForce: Clause, as = 'old') =>
  findProtocolConflicts(text('new', draft), [text(as, inForce)], (party) => party !== 'works', NOON).map(
    ({ how, hits }) => [how, ...hits],
  );
const share = { n: 1, d: 2 };
const sharing = (...to: readonly string[]): Clause => ({
  kind: 'allocation',
  id: 'harvest',
  materials: 'all',
  days: 30,
  shares: to.map((one) => ({ to: one, share })),
});
const hands = (...roles: readonly ('keeper' | 'steward' | 'guardian')[]): Clause => ({
  kind: 'certified-keeper',
  id: 'hands',
  materials: ['silk'],
  roles,
});

test.each<readonly [string, Clause, Clause, unknown]>([
  [
    'an exception that a clause in force denies',
    untouchable({ exceptions: ['museum', 'works'] }),
    untouchable({ materials: 'all' }),
    [['denied-here', 'museum']],
  ],
  [
    'an exception in force that the new clause would undo',
    untouchable(),
    untouchable({ carriers: ['carts'], exceptions: ['museum'] }),
    [['denied-there', 'museum', 'carts']],
  ],
  ['a carrier that both let carry', untouchable({ carriers: ['carts'] }), untouchable({ carriers: ['carts'] }), []],
  [
    'what a quota or a mandate lets through at times',
    untouchable({ exceptions: ['museum'] }),
    untouchable({ mandates: [{ party: 'museum', protocol: 'show' }] }),
    [],
  ],
  ['other materials', untouchable({ exceptions: ['museum'] }), untouchable({ materials: ['glass'] }), []],
  ['a share for who may not have it', sharing('museum', 'works'), untouchable(), [['denied-here', 'museum']]],
  ['shares of others', sharing('north', 'south'), sharing('south', 'west'), [['no-share', 'north', 'west']]],
  ['hands that nobody has both of', hands('keeper'), hands('steward', 'guardian'), [['other-hands']]],
  ['hands that somebody has', hands('keeper', 'steward'), hands('steward'), []],
])('%s', (_, draft, inForce, expected) => {
  expect(conflicts(draft, inForce)).toEqual(expected);
});

test('a text is not checked against the one it replaces, and a conflict names the other clause', () => {
  expect(conflicts(untouchable({ exceptions: ['museum'] }), untouchable(), 'new')).toEqual([]);
  expect(
    findProtocolConflicts(
      text('new', untouchable({ id: 'a', exceptions: ['museum'] })),
      [text('old', untouchable({ id: 'b' }))],
      () => true,
      NOON,
    ),
  ).toMatchObject([
    {
      clause: 'a',
      protocol: 'old',
      against: 'b',
      words: 'No external party may acquire silk, as owner or as custodian (“old”, clause b).',
    },
  ]);
});

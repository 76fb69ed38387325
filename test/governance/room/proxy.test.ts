// Who can name a proxy, and which votes it covers.
import { describe, expect, test } from '@jest/globals';
import { charter, FOUNDING_RULES, membership, type Rules } from '#community';
import { scopesCoveringProposal, type DelegationEvent } from '#governance/delegation/delegation.ts';
import { delegationsView } from '#governance/delegation/delegation.view.ts';
import { snapshotDelegations } from '#governance/delegation/interim-tally.ts';
import { proposalFold } from '#governance/proposal-state/proposal.ts';
import type { Meeting } from '#governance/room/notice.ts';
import { countRepresented } from '#governance/room/proxy.queries.ts';
import { proxyDecider } from '#governance/room/proxy.ts';
import { after } from '#kernel';
import { folded, given, NOON, recorded } from '../../support/given.ts';
import { tablesAfter } from '../../support/memory-tables.ts';
import { admitted, ILMARI, inForce, NOOR, outsider, P, ZARA } from '../village.ts';

const SESSION = '5e551011-0000-4000-8000-000000000001';

const rules: Rules = { ...FOUNDING_RULES, roomVotes: true, delegation: { allowed: true, topics: [] } };

const charterWith = (changes: Partial<Rules>) =>
  folded(charter, ...inForce, {
    type: 'RulesChanged',
    data: { proposal: 'p', rules: { ...rules, ...changes }, charterRevision: 2 },
  });

const meeting: Meeting = {
  key: SESSION,
  kind: 'ordinary',
  council: false,
  state: 'convened',
  convenedAt: NOON,
  movedAt: null,
  beginsAt: after(NOON, { days: 30 }),
  endsAt: after(NOON, { days: 31 }),
};

const names = (to: string, person = ILMARI): DelegationEvent => ({
  type: 'DelegationGiven',
  data: { person, to, scope: `session.${SESSION}`, named: true },
});

function name(to: string, context: object = {}, ...past: DelegationEvent[]) {
  const people = { membership: folded(membership, admitted(ILMARI)), delegate: folded(membership, admitted(to)) };
  return given(proxyDecider, ...past, {
    charter: charterWith({}),
    meeting,
    proposal: proposalFold.initial,
    ...people,
    ...context,
  }).when('NameProxy', { session: SESSION, to }, { actor: ILMARI });
}

describe('a proxy', () => {
  test('goes openly from one member to another, and replaces an earlier one', () => {
    name(ZARA).then(names(ZARA));
    name(NOOR, {}, names(ZARA)).then(names(NOOR));
    name(ZARA, {}, names(ZARA)).thenRefused('SameDelegation');
    name(ILMARI).thenRefused('OwnDelegate');
    name(ZARA, { delegate: outsider }).thenRefused('DelegateNoMember');
    name(ZARA, { membership: outsider }).thenRefused('MembersOnly');
  });

  test('needs a charter that allows delegation, and a meeting that can still vote', () => {
    name(ZARA, { charter: charterWith({ delegation: { allowed: false, topics: [] } }) }).thenRefused('DelegationOff');
    name(ZARA, { charter: charterWith({ roomVotes: false }) }).thenRefused('NoRoomVotes');
    name(ZARA, { meeting: { ...meeting, kind: 'emergency' } }).thenRefused('NoRoomVotes');
    name(ZARA, { meeting: { ...meeting, beginsAt: after(NOON, { hours: 1 }) } }).thenRefused('CalledTooLate');
    name(ZARA, { meeting: { ...meeting, state: 'called-off' } }).thenRefused('NoSuchSession');
    name(ZARA, { meeting: undefined }).thenRefused('NoSuchSession');
  });

  test('ranks between a delegation for the proposal and one for its topic', () => {
    expect(scopesCoveringProposal(P, { session: SESSION, topic: 'trade' })).toEqual([
      `proposal.${P}`,
      `session.${SESSION}`,
      'topic.trade',
      'all',
    ]);
  });

  test('counts in the room if its holder is there, up to the cap', () => {
    const proxies = [
      { holder: ZARA, isPresent: true, givers: ['a', 'b', 'c'] },
      { holder: NOOR, isPresent: true, givers: ['d'] },
      { holder: ILMARI, isPresent: false, givers: ['e'] },
    ];
    expect(countRepresented(proxies, rules)).toBe(4);
    expect(countRepresented(proxies, { ...rules, delegation: { allowed: true, topics: [], cap: 2 } })).toBe(3);
  });

  test('does not stop the running count of other votes, however many there have been', () => {
    const past = Array.from({ length: 600 }, (_, n) => names(ZARA, `member ${n}`));
    expect(snapshotDelegations(tablesAfter(delegationsView, recorded(past)))?.given).toEqual([]);
  });
});

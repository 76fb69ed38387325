// Who may ask for an erasure, and who may carry it out.
import { describe, expect, test } from '@jest/globals';
import { membership, type ErasureEvent, type Membership, type MembershipEvent } from '#community';
import { erasureDecider, type ErasureContext } from '#personal/erasure/erasure.ts';
import { OPERATOR, SYSTEM_ACTOR, type Act, type Recorded } from '#kernel';

type Happened = ErasureEvent | MembershipEvent;

const MARA = 'mara';
const ZARA = 'zara';
const OREN = 'oren';
const steward: Membership = { status: 'member', roles: ['member', 'steward'] };
const applied: Happened = { type: 'MembershipApplied', data: { person: MARA } };
const admitted: Happened = { type: 'MemberAdmitted', data: { person: MARA, roles: ['member'], as: 'admitted' } };
const left: Happened = { type: 'MemberLeft', data: { person: MARA, roles: ['member'] } };
const askedBy = (by: string): Happened => ({ type: 'ErasureRequested', data: { person: MARA, by } });
const dropped: Happened = { type: 'ErasureRequestDropped', data: { person: MARA, by: MARA } };
const erased: Happened = { type: 'PersonErased', data: { person: MARA, by: ZARA } };

/** The events that a command about Mara causes, or the name of its refusal. Zara and Oren are stewards. */
function outcome(
  given: Happened[],
  actor: string,
  command: keyof typeof erasureDecider.decide,
  more: Partial<ErasureContext & Act> = {},
): string {
  const state = given.reduce(
    (before, event, at) =>
      erasureDecider.evolve(before, { ...event, position: at + 1, time: at } as Recorded<Happened>),
    erasureDecider.initial,
  );
  const officer = [ZARA, OREN].includes(actor) ? steward : membership.initial;
  const facts = { officer, isLinked: true, isRegistered: false, representsParty: false, indispensable: [], ...more };
  const act = { actor, commandId: 'command', now: '2147-03-01T09:00:00.000Z', newId: () => 'id' };
  const decision = erasureDecider.decide[command]({ person: MARA }, state, { ...facts, ...act });
  return decision.accepted ? decision.events.map(({ type }) => type).join(', ') : decision.rejection.name;
}

describe('requesting erasure', () => {
  test('nobody can ask in the name of a party', () => {
    expect(outcome([admitted], MARA, 'RequestErasure', { onBehalfOf: 'meridian' })).toBe('PersonRequired');
  });

  test('a member who asks leaves at the same moment, unless they are indispensable', () => {
    expect(outcome([admitted], MARA, 'RequestErasure')).toBe('MemberLeft, ErasureRequested');
    expect(outcome([admitted], MARA, 'RequestErasure', { indispensable: ['steward'] })).toBe('RoleMinimum');
  });

  test('a steward can ask only for somebody who has gone', () => {
    expect(outcome([admitted, left], ZARA, 'RequestErasure')).toBe('ErasureRequested');
    expect(outcome([admitted, left], 'kim', 'RequestErasure')).toBe('StewardRequired');
    expect(outcome([admitted], ZARA, 'RequestErasure')).toBe('StillAMember');
    expect(outcome([], ZARA, 'RequestErasure', { isLinked: false, isRegistered: true })).toBe('StillAMember');
    expect(outcome([applied], ZARA, 'RequestErasure')).toBe('StillApplying');
    expect(outcome([], ZARA, 'RequestErasure', { representsParty: true })).toBe('StillRepresenting');
    expect(outcome([], ZARA, 'RequestErasure', { isLinked: false })).toBe('NobodyToErase');
  });

  test('the person and the stewards can drop a request', () => {
    const given = [admitted, left, askedBy(ZARA)];
    for (const actor of [MARA, OREN]) expect(outcome(given, actor, 'DropErasureRequest')).toBe('ErasureRequestDropped');
    expect(outcome(given, 'kim', 'DropErasureRequest')).toBe('StewardRequired');
  });
});

describe('carrying it out', () => {
  test('no steward can do it alone', () => {
    expect(outcome([admitted, left], ZARA, 'ErasePerson')).toBe('ErasureNotRequested');
    expect(outcome([admitted, left, askedBy(ZARA)], ZARA, 'ErasePerson')).toBe('AnotherSteward');
    expect(outcome([admitted, left, askedBy(ZARA)], OREN, 'ErasePerson')).toBe('PersonErased');
    expect(outcome([admitted, left, askedBy(MARA)], ZARA, 'ErasePerson')).toBe('PersonErased');
  });

  test('a request ends when it is dropped, when the person comes back, and when it is carried out', () => {
    const asked = [admitted, left, askedBy(MARA)];
    expect(outcome([...asked, dropped], ZARA, 'ErasePerson')).toBe('ErasureNotRequested');
    expect(outcome([...asked, applied, admitted, left], ZARA, 'ErasePerson')).toBe('ErasureNotRequested');
    expect(outcome([...asked, erased], ZARA, 'ErasePerson')).toBe('AlreadyErased');
  });

  test('the operator needs no request, but cannot erase the last steward', () => {
    expect(outcome([admitted], OPERATOR, 'OrderErasure')).toBe('MemberLeft, PersonErased');
    expect(outcome([admitted], OPERATOR, 'OrderErasure', { indispensable: ['steward'] })).toBe('RoleMinimum');
  });

  test('after a restore, a destroyed key goes on record whatever role the person had then', () => {
    expect(outcome([admitted], SYSTEM_ACTOR, 'OrderErasure', { indispensable: ['steward'] })).toBe(
      'MemberLeft, PersonErased',
    );
  });
});

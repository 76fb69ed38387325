// The rules for correcting who brought a load.
import { test } from '@jest/globals';
import { membership } from '#community';
import { bringerDecider, type BringerCorrected } from '#custody/brought/bringer.ts';
import type { Role } from '#kernel';
import { folded, given } from '../../support/given.ts';

const lot = 'load';
const corrected = (data: { member?: string; former?: string }): BringerCorrected => ({
  type: 'BringerCorrected',
  data: { lot, ...data },
});
const loadOf = (member: string | null, role: Role = 'keeper') => ({
  membership: folded(membership, {
    type: 'MemberAdmitted',
    data: { person: 'kim', as: 'founder', roles: ['member', role] },
  }),
  load: { member },
  isBringerKnown: true,
});

test('a keeper names a member for a load that had none', () => {
  given(bringerDecider, loadOf(null))
    .when('CorrectBringer', { lot, member: 'rosa' })
    .then(corrected({ member: 'rosa' }));
});

test('changing or removing the name records who was named before', () => {
  const load = given(bringerDecider, loadOf('rosa'));
  load.when('CorrectBringer', { lot, member: 'bea' }).then(corrected({ member: 'bea', former: 'rosa' }));
  load.when('CorrectBringer', { lot }).then(corrected({ former: 'rosa' }));
});

test('a correction builds on the one before, even if the view does not have it yet', () => {
  const load = given(bringerDecider, corrected({ former: 'rosa' }), loadOf('rosa'));
  load.when('CorrectBringer', { lot }).thenRefused('BringerUnchanged');
  load.when('CorrectBringer', { lot, member: 'rosa' }).then(corrected({ member: 'rosa' }));
});

test.each([
  ['MayNotCorrectBringer', loadOf(null, 'steward')],
  ['NoSuchLoad', { ...loadOf(null), load: undefined }],
  ['BringerNotAMember', { ...loadOf(null), isBringerKnown: false }],
  ['BringerUnchanged', loadOf('rosa')],
])('naming a member can be refused as %s', (refusal, context) => {
  given(bringerDecider, context).when('CorrectBringer', { lot, member: 'rosa' }).thenRefused(refusal);
});

// A tour of applying, being suspended, leaving, and holding a role.
import { randomUUID } from 'node:crypto';
import { expect } from '@jest/globals';
import type { Townsperson } from '../../support/person.ts';
import { positionOf } from '../../support/requests.ts';
import { FULL_NAMES } from '../../support/town-with-cast.ts';
import { DECISION_READERS, MEMBERS, OFFICERS } from '../../tours/sight.ts';
import type { CastTour, WatchedTown } from '../../tours/tour.ts';

export const membership: CastTour = {
  sight: {
    MeasureOrdered: DECISION_READERS,
    MembershipApplied: { ...MEMBERS, persons: ['person'] },
    AdmissionSupported: { ...MEMBERS, persons: ['person'] },
    MemberAdmitted: { ...MEMBERS, persons: ['person'] },
    ApplicationRefused: { ...MEMBERS, persons: ['person'] },
    RefusalAppealed: { ...MEMBERS, persons: ['person'] },
    SuspensionMoved: { ...OFFICERS, persons: ['person'] },
    MemberSuspended: { ...MEMBERS, persons: ['person'] },
    SuspensionAppealed: { ...MEMBERS, persons: ['person'] },
    JudgesDrawn: { ...MEMBERS, persons: ['person'] },
    SuspensionJudged: { ...MEMBERS, persons: ['person'] },
    SuspensionConfirmed: { ...MEMBERS, persons: ['person'] },
    MemberReinstated: { ...MEMBERS, persons: ['person'] },
    StrikingMoved: { ...MEMBERS, persons: ['person'] },
    StrikingConfirmed: { ...MEMBERS, persons: ['person'] },
    StrikingStopped: { ...MEMBERS, persons: ['person'] },
    MemberLeft: { ...MEMBERS, persons: ['person'] },
    MemberExpelled: { ...MEMBERS, persons: ['person'] },
    RoleGranted: MEMBERS,
    RoleRecalled: MEMBERS,
    RoleEnded: MEMBERS,
    RoleLaidDown: MEMBERS,
    OfficeEntered: MEMBERS,
    OfficeVacated: MEMBERS,
    EnactmentFailed: DECISION_READERS,
  },

  async walk(town) {
    const rudo = await town.applicant(town.personal('Rudolphine Vetch'));
    await joining(town, rudo);
    await briefSuspension(town);
    await suspensionAndExpulsion(town, rudo);
    await secondSteward(town);
    await roles(town);
  },
};

/** Rudo is refused, admitted on appeal, leaves, and comes back. */
async function joining(town: WatchedTown, rudo: Townsperson): Promise<void> {
  const { zara, oren, mira, does, refuses, readsAll, personal } = town;
  const path = `/members/${rudo.id}`;
  const decision = { reasons: personal('Nobody vouches for this one.') };
  await refuses('StewardRequired', mira, `POST ${path}/refusal`, decision);
  await does(zara, `POST ${path}/refusal`, decision);
  await refuses('NotAnApplicant', zara, `POST ${path}/refusal`, decision);
  await refuses('AppliedTooEarly', rudo, 'POST /membership/application');
  await does(rudo, 'POST /membership/appeal', { statement: personal('The ferryman knows me.') });
  await refuses('RefusedBefore', zara, `POST ${path}/refusal`, decision);
  await refuses('AlreadyMember', rudo, 'POST /membership/application');
  await refuses('NotAMember', rudo, 'POST /membership/resignation');
  await refuses('RoleNeedsDecision', zara, `POST ${path}/admission`, { roles: ['steward'] });
  await does(oren, `POST ${path}/admission`, { roles: ['keeper'] });
  await refuses('NotAnApplicant', zara, `POST ${path}/admission`, {});
  await readsAll(zara, '/members?status=member&limit=2', path);
  // Names are stored, although no file holds them unencrypted.
  const { rows } = await town.reads<{ rows: { name: string }[] }>(mira, '/members');
  expect(rows.map(({ name }) => name)).toContain(FULL_NAMES.goro);

  await does(rudo, 'POST /membership/resignation');
  await readsAll(zara, path, '/members?status=left');
  await does(rudo, 'POST /membership/application');
  await does(zara, `POST ${path}/admission`, {});
}

const charge = ({ personal }: WatchedTown) => ({
  ground: 'threat-or-violence',
  reasons: personal('Threw a lantern at the ferryman.'),
});

async function briefSuspension(town: WatchedTown): Promise<void> {
  const { zara, oren, iva, does, refuses } = town;
  const tibor = await town.member(town.personal('Tiborius Cress'));
  const path = `/members/${tibor.id}/suspension`;
  const motion = positionOf(await does(zara, `POST ${path}`, charge(town)));
  await does(oren, `POST ${path}/confirmation`, { motion });
  await refuses('NotTheirSuspension', iva, `DELETE ${path}`);
  await does(oren, `DELETE ${path}`);
  await refuses('NotSuspended', oren, `DELETE ${path}`);
  await does(tibor, 'POST /membership/resignation');
}

async function suspensionAndExpulsion(town: WatchedTown, rudo: Townsperson): Promise<void> {
  const { zara, oren, iva, mira, arno, does, refuses, readsAll, personal } = town;
  const path = `/members/${rudo.id}/suspension`;
  const striking = `/members/${rudo.id}/striking`;
  await refuses('StewardRequired', mira, `POST ${path}`, charge(town));
  await refuses('RecalledByVoteOnly', zara, `POST /members/${oren.id}/suspension`, charge(town));
  await refuses('SuspensionLimit', zara, `POST ${path}`, { ...charge(town), until: town.in({ days: 31 }) });
  await refuses('NoSuspensionMoved', zara, `POST ${path}/confirmation`, { motion: 1 });
  const motion = positionOf(await does(zara, `POST ${path}`, charge(town)));
  await refuses('NotFound', mira, `GET ${path}`);
  expect(await town.reads(iva, '/my-page')).toMatchObject({
    waiting: { suspensions: [{ person: rudo.id, state: 'moved', motion }] },
  });
  await refuses('AnotherSteward', zara, `POST ${path}/confirmation`, { motion });
  await does(oren, `POST ${path}/confirmation`, { motion });
  await refuses('SuspendedAlready', zara, `POST ${path}`, charge(town));
  await readsAll(rudo, path, '/my-page');
  await town.watches('rudo', rudo);

  await does(rudo, 'POST /membership/appeal', { statement: personal('The lantern slipped.') });
  await refuses('AppealedBefore', rudo, 'POST /membership/appeal', { statement: 'Twice.' });
  expect((await town.reads(iva, path))['lot']).not.toBeNull();

  await refuses('NoStriking', oren, `POST ${striking}/confirmation`);
  await does(zara, `POST ${striking}`, { because: 'moved-away' });
  await refuses('AnotherSteward', zara, `POST ${striking}/confirmation`);
  await does(oren, `POST ${striking}/confirmation`);
  await refuses('StrikingUnderWay', zara, `POST ${striking}`, { because: 'died' });
  await readsAll(rudo, '/my-page', `/members/${rudo.id}`);
  await does(rudo, `DELETE ${striking}`);

  const opinion = { finding: 'upheld', reasons: personal('Lanterns do not slip thrice.') };
  await refuses('NotAJudge', oren, `POST ${path}/opinions`, opinion);
  await does(arno, `POST ${path}/opinions`, opinion);
  await refuses('NothingToAppeal', arno, `POST ${path}/opinions`, opinion);
  await readsAll(mira, path);
  await town.approves({ kind: 'expel-member', person: rudo.id });
}

/** While the charter asks for two stewards, Apollo gets the word of one. */
async function secondSteward({ zara, apollo, does, approves }: WatchedTown): Promise<void> {
  await approves({ kind: 'change-rules', rules: { admission: 2, roleMinimum: { steward: 2 } } });
  await does(zara, `POST /members/${apollo.id}/admission`, {});
  await approves({ kind: 'change-rules', rules: { admission: 1, roleMinimum: { steward: 1 } } });
}

/** Mira gets three roles. One ends by itself, one is recalled twice, and she resigns from one. */
async function roles(town: WatchedTown): Promise<void> {
  const { zara, oren, iva, mira, kaito, does, refuses, refusesEach, readsAll, approves } = town;
  const grant = (role: string, more: object = {}) => ({ kind: 'grant-role', person: mira.id, role, ...more });
  const recall = (role: string, person = mira.id) => ({ kind: 'recall-role', person, role });
  const proposing = (measure: object) => ({ title: 'A role', prose: 'As told.', measure });
  await refusesEach(oren, 'POST /proposals', {
    NotAMember: proposing(grant('auditor', { person: randomUUID() })),
    RoleNotHeld: proposing(recall('auditor')),
    RoleHeldAlready: proposing(grant('keeper', { person: kaito.id })),
  });
  const ownCase = `/proposals/${await town.drafted('A recall', recall('steward', zara.id), oren)}`;
  await does(oren, `POST ${ownCase}/submission`);
  await refuses('OwnCase', zara, `POST ${ownCase}/admission`);
  await does(iva, `POST ${ownCase}/admission`);
  await refuses('OwnCase', zara, `POST ${ownCase}/freeze`, {});
  await does(oren, `POST ${ownCase}/withdrawal`);

  await approves(grant('arbiter', { until: town.in({ days: 7 }) }), grant('chronicler'), grant('guardian'));
  const { rows } = await town.reads<{ rows: { person: string }[] }>(zara, '/roles?role=guardian&limit=5');
  expect(rows.map(({ person }) => person)).toContain(mira.id);
  await readsAll(mira, '/my-page');
  await approves(recall('chronicler'), recall('chronicler'));
  await does(mira, 'POST /roles/guardian/resignation');
  await refuses('RoleNotHeld', mira, 'POST /roles/guardian/resignation');
  await readsAll(mira, '/roles', `/members/${mira.id}`);
  await town.passes({ days: 7 });
}

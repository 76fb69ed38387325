// A tour of disputing a vote: a recount, an annulment, an arbiter who stays silent, and one who resigns.
import { expect } from '@jest/globals';
import type { Townsperson } from '../../support/person.ts';
import { LASTING_EMERGENCY } from '../../support/town-with-cast.ts';
import { AUDITORS, DECISION_READERS, MEMBERS } from '../../tours/sight.ts';
import type { CastTour, WatchedTown } from '../../tours/tour.ts';

export const disputes: CastTour = {
  sight: {
    ProposalAnnulled: DECISION_READERS,
    DisputeOpened: MEMBERS,
    DisputeJoined: MEMBERS,
    DisputeCorrected: MEMBERS,
    DisputeAnswered: MEMBERS,
    DisputeAnswerCorrected: MEMBERS,
    ArbitersDrawn: MEMBERS,
    ArbiterReplaced: MEMBERS,
    OpinionGiven: MEMBERS,
    DisputeRuled: DECISION_READERS,
    RulingExtended: DECISION_READERS,
    DisputeLapsed: DECISION_READERS,
    VoteRecounted: DECISION_READERS,
    HearingsListed: AUDITORS,
  },

  rules: { contest: { ordinary: { days: 1 } }, emergency: LASTING_EMERGENCY },

  async walk(town) {
    await recounted(town);

    const annulled = await disputed(town, town.mira, { remedy: 'annul', affected: 9 });
    await town.does(town.arno, `POST ${annulled}/opinions`, UPHELD);
    await town.passes({ days: 4 });

    // The arbiter gets more time because of an outage, and still says nothing.
    await disputed(town, town.mira);
    await town.sleeps({ days: 4 });
    await town.passes({ days: 6 });

    await arbiterStepsAside(town);
    await arbiterResigns(town);
  },
};

const UPHELD = { finding: 'upheld', reasons: 'The tellers were alone.' };

const claimIn = ({ personal }: WatchedTown) => ({
  irregularity: 'miscount',
  affected: 1,
  remedy: 'recount',
  reasons: personal('Old Tessaly counted the yes twice.'),
});

async function contestable(town: WatchedTown): Promise<string> {
  const proposal = await town.frozen('A close call');
  await town.votes(proposal, 'yes', town.voters.slice(0, 4));
  await town.passes({ days: 1 });
  await town.expectState(proposal, 'contestable');
  return `/proposals/${proposal}`;
}

/** Returns the dispute's path, once its arbiter is drawn. */
async function disputed(town: WatchedTown, by: Townsperson, claim: object = {}): Promise<string> {
  const path = `${await contestable(town)}/disputes`;
  const dispute = await town.makes(by, `POST ${path}`, { ...claimIn(town), ...claim });
  await town.passes({});
  return `${path}/${dispute}`;
}

async function recounted(town: WatchedTown): Promise<void> {
  const { zara, mira, kaito, arno, merle, does, makes, refuses, readsAll } = town;
  const proposal = await contestable(town);
  const claim = claimIn(town);
  await refuses('NoStanding', merle, `POST ${proposal}/disputes`, claim);
  const path = `${proposal}/disputes/${await makes(mira, `POST ${proposal}/disputes`, claim)}`;
  await refuses('DisputedAlready', mira, `POST ${proposal}/disputes`, claim);
  await does(kaito, `POST ${proposal}/disputes`, claim);
  expect((await town.reads(mira, path))['lot']).not.toBeNull();
  const corrected = { affected: 2, reasons: claim.reasons };
  await does(mira, `PUT ${path}`, corrected);
  await refuses('NotTheDisputant', zara, `PUT ${path}`, corrected);
  await refuses('NotAnArbiter', mira, `POST ${path}/opinions`, UPHELD);
  await does(arno, `POST ${path}/opinions`, UPHELD);
  await refuses('DisputeSettled', arno, `POST ${path}/opinions`, UPHELD);
  await refuses('MembersOnly', merle, `GET ${proposal}/disputes`);
  await readsAll(zara, `${proposal}/disputes?limit=1`, proposal);
  await town.until(path, mira.token, ({ recount }) => (recount as { agrees?: boolean } | null)?.agrees === true);
  await town.passes({ days: 4 });
}

async function arbiterStepsAside(town: WatchedTown): Promise<void> {
  const { mira, kaito, arno, does, refuses, personal } = town;
  const path = await disputed(town, mira, { named: [kaito.id] });
  await refuses('OtherSideNotHeard', arno, `POST ${path}/opinions`, UPHELD);
  await does(kaito, `POST ${path}/answers`, { statement: personal('Old Tessaly counted them once.') });
  await does(kaito, `PUT ${path}/answers`, { statement: personal('Old Tessaly counted each of them once.') });
  await does(arno, `POST ${path}/recusal`);
  await town.readsAll(mira, path);
  await town.passes({ days: 8 });
}

/** Arno is a party this time. Of two other arbiters, the one who is drawn resigns, and the other rules. */
async function arbiterResigns(town: WatchedTown): Promise<void> {
  const { goro, iva, arno, does } = town;
  await town.approves(...[goro, iva].map(({ id }) => ({ kind: 'grant-role', person: id, role: 'arbiter' })));
  await town.passes({ days: 3 });
  const path = await disputed(town, arno);
  const { lot } = await town.reads<{ lot: { arbiters: string[] } }>(arno, path);
  const [first, second] = lot.arbiters.includes(goro.id) ? [goro, iva] : [iva, goro];
  await does(first, 'POST /roles/arbiter/resignation');
  await town.passes({});
  await does(second, `POST ${path}/opinions`, { finding: 'rejected', reasons: 'They were not.' });
  await does(second, 'POST /roles/arbiter/resignation');
  await town.passes({ days: 4 });
}

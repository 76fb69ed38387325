// A tour of a meeting that votes in the room: on a motion from the floor, and in an election with a second round.
import { MEMBERS } from '../../tours/sight.ts';
import type { CastTour } from '../../tours/tour.ts';

export const room: CastTour = {
  sight: { CandidacyWithdrawn: MEMBERS },

  async walk(town) {
    const { zara, oren, iva, voters, does, makes, readsAll } = town;
    const options = [zara, oren, iva].map(({ id }, n) => ({
      option: `c${n}`,
      title: 'A member becomes a chronicler',
      prose: 'As told.',
      measure: { kind: 'grant-role', person: id, role: 'chronicler' },
    }));
    const first = await town.admitted('Two chroniclers', { kind: 'choose-one', method: 'approval', seats: 2, options });
    const meeting = { title: 'Summer', place: 'The shed', beginsAt: town.in({ hours: 73 }) };
    const session = await makes(zara, 'POST /sessions', meeting);
    await does(zara, `PUT /sessions/${session}/agenda`, { proposals: [first] });
    await town.passes({ hours: 73 });
    await does(zara, `POST /sessions/${session}/opening`);
    for (const voter of voters) await does(voter, `PUT /sessions/${session}/presence`);

    async function decides(proposal: string, choice: string, who = voters) {
      await town.passes({});
      await town.votes(proposal, choice, who);
      await town.passes({ minutes: 15 });
    }
    const slip = await makes(oren, 'POST /proposals', {
      title: 'Soap',
      prose: 'Soap',
      measure: { kind: 'resolution' },
    });
    await does(oren, `POST /proposals/${slip}/submission`);
    await does(oren, `POST /sessions/${session}/motions`, { proposal: slip });
    await does(zara, `POST /proposals/${slip}/room-vote`, { session, textRevision: 1 });
    await town.passes({});
    await does(zara, `PUT /proposals/${slip}/ballot`, { choice: 'no' });
    await does(iva, `DELETE /sessions/${session}/presence`);
    await does(oren, `POST /proposals/${slip}/room-vote/withdrawal`);
    await does(iva, `PUT /sessions/${session}/presence`);

    const motion = await town.admitted('Soup on Fridays');
    await does(iva, `POST /sessions/${session}/motions`, { proposal: motion });
    for (const who of [voters.slice(0, 1), voters]) {
      await does(zara, `POST /proposals/${motion}/room-vote`, { session, textRevision: 1 });
      await decides(motion, 'yes', who);
    }

    await does(zara, `POST /proposals/${first}/room-vote`, { session, textRevision: 1 });
    await decides(first, 'c0');
    await does(oren, `POST /proposals/${first}/candidacy/withdrawal`);
    const second = await makes(iva, `POST /proposals/${first}/runoff`);
    await decides(second, 'c2');
    await does(zara, `POST /sessions/${session}/close`);
    await town.passes({ days: 7 });
    for (const id of [motion, first, second]) await readsAll(zara, `/proposals/${id}`, `/proposals/${id}/recount`);
    await readsAll(zara, `/sessions/${session}/minutes`);
  },
};

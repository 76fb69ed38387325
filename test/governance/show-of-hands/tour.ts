// A tour of a meeting that takes attendance, and decides by a show of hands.
import { MEMBERS } from '../../tours/sight.ts';
import type { CastTour } from '../../tours/tour.ts';

export const showOfHands: CastTour = {
  sight: {
    MarkedPresent: MEMBERS,
    MarkedAbsent: MEMBERS,
  },

  async walk(town) {
    const { zara, oren, iva, voters, does, makes, readsAll } = town;
    const proposal = await town.admitted('A bench');
    const path = `/proposals/${proposal}`;
    const meeting = { title: 'Spring', place: 'The shed', beginsAt: town.in({ hours: 73 }), proposals: [proposal] };
    const session = await makes(zara, 'POST /sessions', meeting);
    await does(zara, `POST ${path}/show-of-hands`, { session, textRevision: 1 });
    await does(oren, `PUT ${path}/tellers`, { tellers: [zara.id, iva.id] });
    await town.passes({ hours: 73 });

    await does(zara, `POST /sessions/${session}/opening`);
    const present = voters.map(({ id }) => id);
    for (const person of present) await does(zara, `PUT /sessions/${session}/attendance/${person}`);
    for (const method of ['DELETE', 'PUT']) await does(zara, `${method} /sessions/${session}/attendance/${oren.id}`);
    for (const teller of [zara, iva]) await does(teller, `PUT ${path}/hands`, { present, yes: 5, no: 1, abstain: 0 });
    await town.passes({ hours: 1 });
    await readsAll(zara, path, `${path}/recount`, `${path}/batches`, `/sessions/${session}/minutes`);
  },
};

// A tour of every route and event for polls.
import { MEMBERS } from '../../tours/sight.ts';
import type { CastTour } from '../../tours/tour.ts';

export const polls: CastTour = {
  sight: { PollOpened: MEMBERS, PollReplied: MEMBERS, PollEnded: MEMBERS },

  async walk(town) {
    const { mira, kaito, merle, does, makes, refuses, readsAll } = town;
    const soup = { question: 'Which soup?', answers: ['Leek', 'Lentil'] };
    await refuses('MembersOnly', merle, 'POST /polls', soup);
    await makes(mira, 'POST /polls', soup);
    const dates = [town.in({ days: 1 }), town.in({ days: 2 })];
    const path = `/polls/${await makes(mira, 'POST /polls', { question: 'When do we meet?', dates })}`;
    await does(kaito, `PUT ${path}/reply`, { ticked: [0, 1] });
    await does(mira, `PUT ${path}/reply`, {});
    await refuses('NoSuchPollAnswer', kaito, `PUT ${path}/reply`, { ticked: [2] });
    const reads = ['/polls', path, `${path}/replies`];
    await readsAll(kaito, ...reads);
    for (const read of reads) await refuses('MembersOnly', merle, `GET ${read}`);
    await refuses('MayNotClosePoll', kaito, `POST ${path}/closure`);
    await does(mira, `POST ${path}/closure`);
    await refuses('PollIsClosed', kaito, `PUT ${path}/reply`, { ticked: [0] });
  },
};

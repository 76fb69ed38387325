// A tour of every route and event for calls for help.
import { MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';

export const callsForHelp: YardTour = {
  sight: {
    CallForHelpOpened: MEMBERS,
    CallForHelpChanged: MEMBERS,
    CallForHelpEnded: MEMBERS,
    HelpPledged: MEMBERS,
    PledgeArrived: MEMBERS,
    PledgeConfirmed: MEMBERS,
    PledgeWithdrawn: MEMBERS,
    PledgeRemoved: MEMBERS,
  },
  async walk(town) {
    const { mara, does, makes, reads } = town;
    const stranger = { id: '', token: undefined };
    const dueAt = town.in({ hours: 1 });
    const until = town.in({ hours: 6 });
    const fair = { title: 'Open day', where: 'The yard', startsAt: dueAt, endsAt: until };
    const subject = await makes(mara, 'POST /gatherings', fair);
    const ice = { kind: 'things', what: 'Ice', amount: 100, unit: 'kg' };
    const appeal = { title: 'Bring ice', where: 'The yard', until, needs: [ice] };
    const call = await makes(mara, 'POST /calls-for-help', { ...appeal, occasion: 'gathering', subject });
    const path = `/calls-for-help/${call}`;
    await does(mara, `PUT ${path}`, { ...appeal, needs: [{ ...ice, need: 1, amount: 200 }] });
    const link = `/help/${call}/${(await reads(mara, path))['code'] as string}`;

    const { body } = await does(stranger, `POST ${link}/pledges`, { need: 1, amount: 40, dueAt, name: 'Bo' });
    const own = `${link}/pledges/${body['receipt'] as string}`;
    const pledge = await makes(mara, `POST ${link}/pledges`, { need: 1, amount: 60, dueAt });
    await does(mara, `POST ${path}/pledges/${pledge}/arrival`, { amount: 50 });
    for (const read of [link, own]) await reads(stranger, read);
    for (const read of [path, `/calls-for-help?subject=${subject}`]) await reads(mara, read);
    await does(mara, `PUT /gatherings/${subject}`, { ...fair, where: 'The hall' });
    await does(stranger, `POST ${own}/confirmation`);
    await does(stranger, `POST ${own}/withdrawal`);
    await does(mara, `DELETE ${path}/pledges/${pledge}`);
    await does(mara, `POST ${path}/end`);
  },
};

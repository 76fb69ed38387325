// The form that corrects who brought a load.
import { assertMembersOnly } from '#community';
import { materialCustodyView } from '#custody';
import { notFound } from '#http';
import { commandForm } from '#web/command-form/command-form.ts';
import { findPeople } from '#web/kit/members.ts';
import { CorrectBringer } from '#custody/brought/bringer.commands.ts';
import { broughtView } from '#custody/brought/brought.view.ts';
import { describeLoad } from './amounts.ts';
import { nameBringer } from './bringers.ts';

export const bringerForm = commandForm(CorrectBringer, {
  path: 'lots/:lot/bringer',
  async subject(visit) {
    assertMembersOnly(visit.viewer);
    const id = visit.params['lot'] ?? '';
    const load = (await visit.read(broughtView)).load.get(id) ?? notFound('lot', id);
    const what = describeLoad(visit, await visit.read(materialCustodyView), load);
    return { title: `${what}, ${visit.say.moment(load.at)}`, href: `/lots/${id}`, member: load.member };
  },
  text: (words) => words.custody.brought.form,
  pickers: {
    async member(visit, search) {
      const people = await findPeople(visit, search, ({ admittedAt }) => admittedAt !== null);
      return people.map(({ id }) => ({ id, name: nameBringer(visit, id) }));
    },
  },
  saved: ({ member }) => (member === null ? {} : { member }),
  skipsUnchanged: true,
  sample: ({ member }, { viewer }) => (member === null ? { member: viewer.person ?? '' } : {}),
});

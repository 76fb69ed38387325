// The forms for planning, changing and cancelling a gathering.
import { materialCustody } from '#custody';
import { CancelGathering, ChangeGathering, PlanGathering, PlannedItem } from '../commands/index.ts';
import { gatheringById, gatheringsView, type GatheringSeen } from '../index.ts';
import { notFound } from '#http';
import { after, defined } from '#kernel';
import { commandForm } from '#web/command-form/command-form.ts';
import { rowsOf } from '#web/command-form/rows.tsx';
import { namedLike, partiesNamed, type Named } from '#web/kit/members.ts';
import { byName } from '#web/kit/order.ts';
import type { Visit } from '#web/visit.ts';

export async function theGathering(visit: Visit): Promise<GatheringSeen & { readonly href: string }> {
  const id = visit.params['gathering'] ?? '';
  const gathering = gatheringById(await visit.read(gatheringsView), id, visit.now) ?? notFound('gathering', id);
  return { ...gathering, href: `/gatherings/${id}` };
}

async function sitesNamed(visit: Visit, search: string | undefined): Promise<Named[]> {
  if (!visit.viewer.member) return [];
  const places = byName((await visit.read(materialCustody)).place.scan()).map(({ key, name }) => ({
    id: key,
    name: visit.words.gatherings.place(name),
  }));
  return namedLike([...partiesNamed(visit, 'facility'), ...places], search);
}

const ofPlans = {
  section: 'today',
  pickers: { site: sitesNamed },
  lists: { programme: rowsOf(PlannedItem, ['title', 'startsAt', 'endsAt', 'where']) },
  sample: (_: unknown, { now }: Visit) => ({ title: '?', where: '?', startsAt: now, endsAt: after(now, { hours: 1 }) }),
} as const;

const planningForm = commandForm(PlanGathering, {
  ...ofPlans,
  path: 'gatherings/new',
  subject: ({ words }) => ({ title: words.gatherings.title, href: '/gatherings' }),
  text: ({ gatherings: { plan, fields } }) => ({ ...plan, fields }),
  next: (_, { id }) => `/gatherings/${id as string}`,
});

const changingForm = commandForm(ChangeGathering, {
  ...ofPlans,
  path: 'gatherings/:gathering/change',
  subject: theGathering,
  text: ({ gatherings: { change, fields } }) => ({ ...change, fields }),
  saved: ({ title, description, where, site, startsAt, endsAt, programme }) => ({
    title,
    where,
    startsAt,
    endsAt,
    ...defined({ description: description ?? undefined, site: site ?? undefined }),
    programme: programme.map(({ timing: _timing, ...item }) => item),
  }),
});

const cancellingForm = commandForm(CancelGathering, {
  path: 'gatherings/:gathering/cancellation',
  section: 'today',
  subject: theGathering,
  text: (words) => words.gatherings.cancel,
  sample: () => ({ reason: '?' }),
});

export const gatheringForms = [planningForm, changingForm, cancellingForm];

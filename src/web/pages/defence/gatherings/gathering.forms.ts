// The forms for planning, changing and cancelling a gathering.
import { materialCustodyView } from '#custody';
import {
  CancelGathering,
  ChangeGathering,
  PlanGathering,
  PlannedItem,
} from '#defence/gatherings/gathering.commands.ts';
import { gatheringById, gatheringsView, type GatheringDetails } from '#defence/gatherings';
import { notFound } from '#http';
import { after, defined } from '#kernel';
import { commandForm } from '#web/command-form/command-form.ts';
import { objectListKind } from '#web/command-form/rows.tsx';
import { filterByName, listActiveParties, type Named } from '#web/kit/members.ts';
import { sortByName } from '#web/kit/order.ts';
import type { Visit } from '#web/visit.ts';
import { describeMove, withProgrammeMoved, type Movable } from './moving.ts';
import { callsView, findExpectedHelp } from '#defence/calls-for-help';

export async function requireGathering(visit: Visit): Promise<GatheringDetails & { readonly href: string }> {
  const id = visit.params['gathering'] ?? '';
  const gathering = gatheringById(await visit.read(gatheringsView), id, visit.now) ?? notFound('gathering', id);
  return { ...gathering, href: `/gatherings/${id}` };
}

async function requireMovable(visit: Visit): Promise<Movable & { readonly href: string }> {
  const gathering = await requireGathering(visit);
  const { calls, pledges } = findExpectedHelp(await visit.read(callsView), gathering.key, visit.now);
  return { ...gathering, hasOpenCall: calls.length > 0, pledges: pledges.length };
}

async function listSiteOptions(visit: Visit, search: string | undefined): Promise<Named[]> {
  if (!visit.viewer.member) return [];
  const places = sortByName((await visit.read(materialCustodyView)).place.scan()).map(({ key, name }) => ({
    id: key,
    name: visit.words.gatherings.place({ name }),
  }));
  return filterByName([...listActiveParties(visit, 'facility'), ...places], search);
}

const sharedFormOptions = {
  pickers: { site: listSiteOptions },
  lists: { programme: objectListKind(PlannedItem, ['title', 'startsAt', 'endsAt', 'where']) },
  sample: (_: unknown, { now }: Visit) => ({ title: '?', where: '?', startsAt: now, endsAt: after(now, { hours: 1 }) }),
} as const;

const planningForm = commandForm(PlanGathering, {
  ...sharedFormOptions,
  path: 'gatherings/new',
  subject: ({ words }) => ({ title: words.gatherings.title, href: '/gatherings' }),
  text: ({ gatherings: { plan, fields } }) => ({ ...plan, fields }),
  next: (_, { id }) => `/gatherings/${id}`,
});

const changingForm = commandForm(ChangeGathering, {
  ...sharedFormOptions,
  path: 'gatherings/:gathering/change',
  subject: requireMovable,
  lists: { programme: objectListKind(PlannedItem, ['title', 'startsAt', 'endsAt', 'where', 'isCancelled']) },
  sends: withProgrammeMoved,
  meaning: describeMove,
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
  subject: requireGathering,
  text: (words) => words.gatherings.cancel,
  sample: () => ({ reason: '?' }),
});

export const gatheringForms = [planningForm, changingForm, cancellingForm];

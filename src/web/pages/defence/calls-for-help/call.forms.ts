// The organisers' forms for a call for help.
import { h } from 'preact';
import { assertMembersOnly } from '#community';
import {
  ChangeCallForHelp,
  EndCallForHelp,
  NeedAsked,
  OpenCallForHelp,
  RemovePledge,
} from '#defence/calls-for-help/call.commands.ts';
import { callById, callsView, OCCASIONS, listPledges, type CallDetails } from '#defence/calls-for-help';
import { notFound } from '#http';
import { after, defined } from '#kernel';
import { commandForm } from '#web/command-form/command-form.ts';
import { objectListKind } from '#web/command-form/rows.tsx';
import type { Visit } from '#web/visit.ts';
import { pledgerName } from './call.page.tsx';
import { loadOccasionDetails } from './occasions.ts';
import { CallLinkList, listCallsForSubject } from './section.tsx';
import { describePledge } from './wording.ts';
import { offeredCheckboxKind } from '#web/command-form/fields.tsx';

export async function requireCall(visit: Visit): Promise<CallDetails & { readonly href: string }> {
  assertMembersOnly(visit.viewer);
  const id = visit.params['call'] ?? '';
  const call = callById(await visit.read(callsView), id, visit.now) ?? notFound('call for help', id);
  return { ...call, href: `/calls-for-help/${id}` };
}

const lists = {
  needs: objectListKind(NeedAsked, ['kind', 'what', 'amount', 'unit'], 'need'),
  isPublic: offeredCheckboxKind,
};

const sampleAppeal = ({ now }: Visit, needs: readonly NeedAsked[]) => ({
  title: '?',
  where: '?',
  until: after(now, { hours: 1 }),
  needs,
});

const openingForm = commandForm(OpenCallForHelp, {
  path: 'calls-for-help/new/:occasion/:subject',
  async subject(visit) {
    assertMembersOnly(visit.viewer);
    const { subject = '' } = visit.params;
    const occasion = OCCASIONS.find((one) => one === visit.params['occasion']);
    const cause =
      (occasion && (await loadOccasionDetails(visit, { occasion, subject }))) ?? notFound('subject', subject);
    // Show any running calls, in case somebody else has just opened one.
    const calls = (await listCallsForSubject(visit, subject)).filter(({ state }) => state !== 'ended');
    const running = h(
      'section',
      { class: 'lead already-called' },
      h('h2', null, visit.words.callsForHelp.already),
      CallLinkList({ visit, calls }),
    );
    return { ...cause, details: calls.length > 0 && running };
  },
  text: ({ callsForHelp: { open, fields } }) => ({ ...open, fields }),
  lists,
  initial: ({ occasion, title, where, until }) => ({
    where,
    until,
    ...(occasion !== 'incident' && { title }),
    ...(occasion === 'gathering' && { isPublic: false }),
  }),
  sample: (_, visit) => sampleAppeal(visit, [{ kind: 'hands', what: '?', amount: 1 }]),
  next: (_, { id }) => `/calls-for-help/${id}`,
});

const changingForm = commandForm(ChangeCallForHelp, {
  path: 'calls-for-help/:call/change',
  subject: requireCall,
  text: ({ callsForHelp: { change, fields } }) => ({ ...change, fields }),
  lists,
  saved: ({ title, message, where, until, needs, occasion, isPublic }) => ({
    title,
    ...(occasion === 'gathering' && { isPublic }),
    ...defined({ message: message ?? undefined }),
    where,
    until,
    // Leave out the pledged amounts. Otherwise a pledge made during editing would look like a conflicting edit.
    needs: needs.map(({ need, kind, what, amount, unit }) => ({ need, kind, what, amount, ...defined({ unit }) })),
  }),
  sample: ({ needs }, visit) => sampleAppeal(visit, needs),
});

const endingForm = commandForm(EndCallForHelp, {
  path: 'calls-for-help/:call/end',
  subject: requireCall,
  text: (words) => words.callsForHelp.end,
});

const removalForm = commandForm(RemovePledge, {
  path: 'calls-for-help/:call/pledges/:pledge/removal',
  async subject(visit) {
    const call = await requireCall(visit);
    const pledges = listPledges(await visit.read(callsView), call.key, visit.now);
    const pledge = pledges.find(({ key }) => key === visit.params['pledge']);
    const named = pledge && `${pledgerName(visit, pledge)} · ${describePledge(visit, call, pledge)}`;
    return { title: call.title, href: call.href, details: h('p', { class: 'big' }, named) };
  },
  text: (words) => words.callsForHelp.removal,
});

export const callForms = [openingForm, changingForm, endingForm, removalForm];

// Forms for closing an incident and correcting its note, and for editing alarm plans and the emergency number.
import { assertMembersOnly, hasLeft } from '#community';
import { notFound, Post } from '#http';
import { loadReachTest } from '#web/pages/personal/alerts/reached.tsx';
import {
  AgreeWithFinding,
  CloseFalseAlarm,
  CloseIncident,
  CorrectClosingNote,
  CorrectFalseAlarmReason,
  ReopenIncident,
  SaveAlarmPlan,
  SetEmergencyNumber,
  WithdrawIncidentNote,
} from '#defence/incidents/incident.commands.ts';
import { findEmergencyNumber, incidentsView, type IncidentRow } from '#defence/incidents';
import { defined } from '#kernel';
import { commandForm } from '#web/command-form/command-form.ts';
import { searchMembersWithSignIn } from '#web/kit/members.ts';
import type { Visit } from '#web/visit.ts';
import { findEmergencyNumbers } from './emergency-numbers.ts';
import { ClosingNote } from './outcome.tsx';
import { loadLosses, LossesBeforeClosing } from './losses.tsx';
import { readSites } from './sites.ts';
import { requireIncident } from './subject.ts';
import { offeredCheckboxKind } from '#web/command-form/fields.tsx';

async function requireIncidentWithLosses(visit: Visit) {
  const incident = await requireIncident(visit);
  return { ...incident, details: LossesBeforeClosing(await loadLosses(visit, incident.row)) };
}

/** The question matters only if somebody suspected sabotage. */
const offerAccident = ({ row: { kinds, isAccident } }: { readonly row: IncidentRow }) =>
  isAccident || kinds.includes('sabotage') ? { isAccident } : {};

export const closureForm = commandForm(CloseIncident, {
  path: 'incidents/:incident/closure',
  subject: requireIncidentWithLosses,
  text: (words) => words.incidents.close,
  lists: { isAccident: offeredCheckboxKind },
  initial: offerAccident,
  sample: () => ({ cause: '?' }),
});

export const falseAlarmForm = commandForm(CloseFalseAlarm, {
  path: 'incidents/:incident/false-alarm',
  subject: requireIncident,
  text: (words) => words.incidents.falseAlarm,
  sample: () => ({ reason: '?' }),
});

export const correctionForms = [
  commandForm(CorrectClosingNote, {
    path: 'incidents/:incident/closure/correction',
    subject: requireIncidentWithLosses,
    text: ({ incidents: { correct, close } }) => ({ ...correct, fields: close.fields }),
    lists: { isAccident: offeredCheckboxKind },
    saved: ({ row }) => ({
      ...defined({ cause: row.cause ?? undefined, lost: row.lost ?? undefined, change: row.change ?? undefined }),
      ...offerAccident({ row }),
    }),
    skipsUnchanged: true,
    sample: () => ({ cause: '?' }),
  }),
  commandForm(CorrectFalseAlarmReason, {
    path: 'incidents/:incident/false-alarm/correction',
    subject: requireIncident,
    text: ({ incidents: { correct, falseAlarm } }) => ({ ...correct, fields: falseAlarm.fields }),
    saved: ({ row }) => ({ reason: row.cause ?? '' }),
    skipsUnchanged: true,
    sample: () => ({ reason: '?' }),
  }),
];

/** Whoever agrees or reopens must see what the closing note says. */
async function requireIncidentWithNote(visit: Visit) {
  const incident = await requireIncident(visit);
  const { row } = incident;
  return { ...incident, details: ClosingNote({ visit, state: row.state, note: row }) };
}

export const findingForms = [
  commandForm(AgreeWithFinding, {
    path: 'incidents/:incident/agreement',
    subject: requireIncidentWithNote,
    text({ incidents: { finding } }, subject) {
      const title = finding.agree[subject?.row.isAccident ? 'accident' : 'false-alarm'];
      return { ...finding.agreeing, title };
    },
  }),
  commandForm(ReopenIncident, {
    path: 'incidents/:incident/reopening',
    subject: requireIncidentWithNote,
    text: (words) => words.incidents.finding.reopen,
  }),
];

export const noteWithdrawalForm = commandForm(WithdrawIncidentNote, {
  path: 'incidents/:incident/notes/:note/withdrawal',
  subject: requireIncident,
  text: (words) => words.incidents.withdrawNote,
});

export const planForm = commandForm(SaveAlarmPlan, {
  path: 'incidents/plans/:site',
  async subject(visit) {
    const id = visit.params['site'] ?? '';
    const { key, name, plan } = (await readSites(visit)).one(id) ?? notFound('place', id);
    const contacts = plan?.contacts.filter((person) => !hasLeft(visit.people, person));
    return { title: name, href: `/incidents/plans?site=${key}`, plan, contacts };
  },
  text: (words) => words.incidents.plan,
  pickers: {
    async contacts(visit, search, _, providers) {
      const canBeReached = await loadReachTest(visit, providers.get(Post, { strict: false }));
      const { unreachable } = visit.words.incidents.plans;
      const members = await searchMembersWithSignIn(visit, search);
      return members.map(({ id, name }) => ({ id, name: canBeReached(id) ? name : unreachable({ name }) }));
    },
  },
  needsSignIn: 'contact',
  saved: ({ plan, contacts }) =>
    defined({
      contacts,
      firstStep: plan?.firstStep ?? undefined,
      call: plan?.call ?? undefined,
      phone: plan?.phone ?? undefined,
    }),
  sample: () => ({}),
});

export const emergencyNumberForm = commandForm(SetEmergencyNumber, {
  path: 'incidents/emergency-number',
  async subject(visit) {
    assertMembersOnly(visit.viewer);
    const { ambulance } = findEmergencyNumbers(visit, findEmergencyNumber(await visit.read(incidentsView)));
    return { title: visit.words.incidents.plans.title, href: '/incidents/plans', number: ambulance ?? '' };
  },
  text: (words) => words.incidents.emergency,
  initial: ({ number }) => ({ number }),
  sample: () => ({ number: '112' }),
});

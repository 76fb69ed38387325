// The forms for objecting to minutes, naming who takes them, beginning them afterwards, and correcting their title.
import { defined } from '#kernel';
import { commandForm } from '#web/command-form/command-form.ts';
import { searchMembers } from '#web/kit/members.ts';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import {
  BeginMinutesAfterwards,
  CorrectSessionItem,
  CorrectSessionTitle,
  NameSecretary,
  ObjectToMinutes,
} from '#governance/sessions/minutes/minutes.commands.ts';
import { notFound } from '#http';
import { itemIdOf } from '#governance/sessions/agenda.ts';
import { whichMeetingsKind } from '../schedule.forms.tsx';
import { loadSession } from '../subject.ts';

/** The minutes, or the agreement that the reader came from. */
async function loadObjectionable(visit: Visit) {
  const subject = await loadSession(visit);
  const agreement = visit.submittedField('hidden.agreement') ?? visit.query['agreement'];
  const text = agreement && subject.tables.agreement.get(agreement)?.text;
  const href = text ? `/agreements/${agreement}` : `${subject.href}/minutes`;
  return { ...subject, href, agreement, details: text && <UserText class="noted">{text}</UserText> };
}

const objectionForm = commandForm(ObjectToMinutes, {
  path: 'sessions/:session/objections',
  subject: loadObjectionable,
  hidden: ({ agreement }) => defined({ agreement }),
  text: (words) => words.minutes.object.form,
  sample: () => ({ statement: '…' }),
  next: ({ session, agreement }) =>
    agreement ? `/agreements/${agreement}` : `/sessions/${session}/minutes#objections`,
});

const secretaryForm = commandForm(NameSecretary, {
  path: 'sessions/:session/secretary',
  subject: loadSession,
  text: (words) => words.minutes.secretary.form,
  pickers: { who: searchMembers },
  lists: { following: whichMeetingsKind },
  initial: ({ row: { secretary, series, followedBy } }) => ({
    ...defined({ who: secretary ?? undefined }),
    ...(series && followedBy === null && { following: false }),
  }),
  sample: () => ({}),
});

const afterwardsForm = commandForm(BeginMinutesAfterwards, {
  path: 'sessions/:session/late-minutes',
  subject: loadSession,
  text: (words) => words.minutes.afterwards,
});

const titleForm = commandForm(CorrectSessionTitle, {
  path: 'sessions/:session/title',
  subject: loadSession,
  text: (words) => words.minutes.retitle,
  saved: ({ title }) => ({ title }),
  skipsUnchanged: true,
  sample: () => ({ title: '…' }),
});

async function loadItemWords(visit: Visit) {
  const subject = await loadSession(visit);
  const { itemId = '' } = visit.params;
  const item = subject.row.agenda.find((one) => itemIdOf(one) === itemId);
  return { ...subject, words: item && 'words' in item ? item.words : notFound('item', itemId) };
}

const itemForm = commandForm(CorrectSessionItem, {
  path: 'sessions/:session/items/:itemId/wording',
  subject: loadItemWords,
  text: (words) => words.minutes.reword,
  saved: ({ words }) => ({ words }),
  skipsUnchanged: true,
  sample: () => ({ words: '…' }),
});

export const minutesForms = [objectionForm, secretaryForm, afterwardsForm, titleForm, itemForm];

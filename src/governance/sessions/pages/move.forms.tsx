// The form for changing a session's time or place.
import { after } from '#kernel';
import { commandForm } from '#web/command-form/command-form.ts';
import { lineKind, type FieldKind } from '#web/command-form/fields.tsx';
import { Radios } from '#web/kit/form.tsx';
import { MoveSession } from '../session.commands.ts';
import { sessionsView } from '../sessions.view.ts';
import { requireSession } from './subject.ts';

/** Asked only of a session that repeats, which is when `initial` is set. */
const whichKind: FieldKind = {
  Input({ field, initial }) {
    const { one, all } = field.visit.words.sessions.move;
    const options = [['false', one] as const, ['true', all] as const];
    return initial === undefined ? <></> : <Radios {...field} value="false" options={options} />;
  },
  read: (typed, name) => typed.get(name) === 'true',
};

export const moveForm = commandForm(MoveSession, {
  path: 'sessions/:session/move',
  async subject(visit) {
    const row = requireSession(visit, await visit.read(sessionsView));
    return { title: row.title, href: `/sessions/${row.key}`, row };
  },
  text: (words) => words.sessions.move.form,
  lists: { place: lineKind, following: whichKind },
  initial: ({ row: { beginsAt, place, series } }) => ({ beginsAt, place, ...(series && { following: false }) }),
  sample: ({ row }, { now }) => ({ beginsAt: after(now, { days: 1 }), place: `${row.place}…` }),
});

// Words for the reports that clauses ask for, in German.
import type { Words } from '../../en/index.ts';

export const reports: Words['custody']['reports'] = {
  acts: {},
  title: 'Berichte',
  lead: 'Manche Regeln verlangen regelmäßige Berichte von allen, die ein Material verwahren.',
  dueTitle: 'Fällige Berichte',
  filedTitle: 'Eingereichte Berichte',
  noneDue: 'Es ist kein Bericht fällig.',
  noneFiled: 'Es wurde noch kein Bericht eingereicht.',
  owes: (party, rule) => `${party} schuldet einen Bericht nach „${rule}“.`,
  due: (when) => `Fällig: ${when}`,
  overdue: (when) => `Überfällig. Die Frist war: ${when}`,
  whoFiles: 'Es berichtet, wer das Material verwahrt, oder die Vertretung. Ohne Konto übernimmt das ein Lagerhalter.',
  filedBy: (who, when, isLate) => `${isLate ? 'Verspätet eingereicht' : 'Eingereicht'} von ${who} am ${when}`,
  read: 'Eingereichte Berichte lesen',
  form: {
    title: 'Bericht einreichen',
    fields: {
      statement: { label: 'Bericht' },
    },
    consequence:
      'Mitglieder können ihn lesen, und er lässt sich nicht ändern. Die Frist für den nächsten Bericht beginnt jetzt.',
    submit: 'Bericht einreichen',
  },
};

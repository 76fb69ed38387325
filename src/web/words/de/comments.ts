// Changing, hiding and restoring comments.
import type { moderation as english } from '#governance/deliberation/texts.ts';

const ON_RECORD = 'Das können alle lesen, die den Kommentar sehen.';

export const moderation: typeof english = {
  title: (name) => `Kommentar: ${name}`,
  edited: 'bearbeitet',
  earlier: 'Frühere Fassungen',
  more: 'Weitere Fassungen',
  hiddenBy: (name, reason) => `${name} hat diesen Kommentar verborgen: „${reason}“`,
  confidential: 'Lesen können ihn nur die Person, die ihn geschrieben hat, die Verwaltung und die Prüfung.',
  appealed: 'Dagegen wurde Einspruch eingelegt. Jemand Unbeteiligtes aus der Verwaltung entscheidet.',
  statement: 'Der Einspruch',
  upheld: (name, reason) => `${name} hat entschieden, dass er verborgen bleibt: „${reason}“`,
  restored: (name, reason) => `${name} hat ihn nach dem Einspruch wieder freigegeben: „${reason}“`,
  links: {
    edit: 'Bearbeiten',
    withdraw: 'Zurückziehen',
    hide: 'Verbergen',
    appeal: 'Einspruch einlegen',
    decide: 'Über den Einspruch entscheiden',
  },
  edit: {
    title: 'Kommentar bearbeiten',
    fields: { text: { label: 'Ihr Kommentar' } },
    consequence: 'Die frühere Fassung bleibt lesbar.',
    submit: 'Speichern',
  },
  withdraw: {
    title: 'Kommentar zurückziehen',
    fields: {},
    consequence:
      'Man sieht, dass es einen Kommentar gab, aber nicht seinen Text. Das lässt sich nicht rückgängig machen.',
    submit: 'Meinen Kommentar zurückziehen',
  },
  hide: {
    title: 'Kommentar verbergen',
    fields: { reason: { label: 'Warum verbergen Sie ihn?', hint: ON_RECORD } },
    consequence:
      'Lesen können ihn dann nur noch Verwaltung, Prüfung und die Person, die ihn geschrieben hat. Sie kann einmal Einspruch einlegen.',
    submit: 'Verbergen',
  },
  appeal: {
    title: 'Einspruch gegen das Verbergen',
    fields: {
      statement: { label: 'Warum soll Ihr Kommentar sichtbar sein?', hint: 'Verwaltung und Prüfung können das lesen.' },
    },
    consequence: 'Jemand anderes aus der Verwaltung entscheidet. Sie können nur einmal Einspruch einlegen.',
    submit: 'Einspruch absenden',
  },
  restore: {
    title: 'Kommentar wieder zeigen',
    fields: { reason: { label: 'Ihre Begründung', hint: ON_RECORD } },
    consequence: 'Solange er unverändert bleibt, kann er nicht erneut verborgen werden.',
    submit: 'Wieder zeigen',
  },
  uphold: {
    title: 'Kommentar verborgen lassen',
    fields: { reason: { label: 'Ihre Begründung', hint: ON_RECORD } },
    consequence: 'Er bleibt endgültig verborgen.',
    submit: 'Verborgen lassen',
  },
};

// Calls for help, and pledges.
import type { Words } from '../en/index.ts';

export const callsForHelp: Words['callsForHelp'] = {
  title: 'Hilferufe',
  list: {
    none: 'Bisher hat niemand um Hilfe gebeten.',
    whatFor: 'Brauchen Sie Hilfe?',
    about:
      'Um Hilfe bitten können Sie bei einem offenen Vorfall, für eine Veranstaltung, die Sie organisieren, oder für einen beschlossenen Aufruf.',
    incidents: 'Vorfälle',
  },
  section: {
    title: 'Sachen und Helfer',
    about: 'Bitten Sie alle um das, was gebraucht wird. Sie erhalten einen Link, der auch ohne Konto funktioniert.',
    go: 'Helfen oder weitersagen',
  },
  task: { title: (title) => `Hilfe gesucht: ${title}`, action: 'Sehen, was fehlt' },
  whereAndWhen: (where, until) => `${where}. Bis ${until}.`,
  needed: 'Was gebraucht wird',
  stillMissing: (needs) => `Es fehlt noch: ${needs}`,
  states: {
    enough: 'Es reicht, vielen Dank. Bitte bringen Sie nur, was Sie zugesagt haben.',
    ended: 'Dieser Hilferuf ist beendet. Es wird nichts mehr gebraucht.',
  },
  need: {
    missing: 'offen',
    enough: 'Genug',
    tally: (all, here, coming) => `${all} gebraucht · ${here} da · ${coming} unterwegs`,
  },
  membersPage: 'Das sehen Außenstehende. Zur Seite für Mitglieder',
  share: {
    title: 'Weitersagen',
    how: 'Wer diesen Link hat, sieht den Bedarf und kann zusagen. Wer sonst hilft, ist dort nicht zu sehen.',
    code: 'QR-Code des Links zu diesem Hilferuf',
  },
  pledge: {
    need: 'Wie können Sie helfen?',
    amount: 'Wie viel oder wie viele?',
    people: 'Wie viele Personen kommen?',
    dueAt: 'Wann sind Sie da?',
    name: 'Ihr Name',
    nameHint: 'Nur Mitglieder sehen ihn. Wenn Sie möchten, ergänzen Sie eine Telefonnummer.',
    forOther: 'Name, falls Sie für jemand anderen zusagen',
    submit: 'Ich komme',
  },
  pledgeStates: {
    'on-its-way': (when) => `Unterwegs. Erwartet: ${when}.`,
    late: (when) => `Verspätet, erwartet war: ${when}. Bis zur Ankunft gilt der Bedarf wieder als offen.`,
    here: () => 'Angekommen. Vielen Dank!',
    withdrawn: () => 'Zurückgezogen.',
    removed: () => 'Die Organisatoren haben diese Zusage entfernt.',
  },
  own: {
    title: 'Was Sie zugesagt haben',
    withdraw: 'Ich kann doch nicht kommen',
    link: 'Link zu dieser Zusage',
    keep: 'Dieser Browser merkt sich Ihre Zusage. Für ein anderes Gerät bewahren Sie die Adresse dieser Seite auf.',
  },
  pledges: {
    title: 'Wer kommt',
    none: 'Bisher hat niemand zugesagt.',
    came: 'Angekommene Menge',
    arrived: 'Ist da',
    remove: 'Entfernen',
    whoCan: (name) =>
      `${name} organisiert diesen Hilferuf, zusammen mit den Verwaltern und Lagerhaltern. Sie tragen ein, was ankommt.`,
  },
  already: 'Es wurde schon um Hilfe gebeten',
  fields: {
    title: { label: 'Worum bitten Sie?', hint: 'Zum Beispiel: Wir brauchen Eis und jemanden, der schweißen kann' },
    needs: {
      label: 'Was brauchen Sie?',
      hint: 'Füllen Sie je Bedarf einen Kasten aus, dann erscheint der nächste.',
      columns: {
        kind: { label: 'Art der Hilfe', options: { things: 'Sachen', hands: 'Personen' } },
        what: { label: 'Was oder wen?' },
        amount: { label: 'Wie viel?' },
        unit: { label: 'Einheit' },
      },
    },
    where: { label: 'Wohin sollen die Leute kommen?' },
    until: { label: 'Bis wann nützt Hilfe?' },
    message: { label: 'Was sollten sie noch wissen?' },
  },
  open: {
    title: 'Um Hilfe bitten',
    consequence: 'Alle Mitglieder sehen diesen Hilferuf. Wer den Link erhält, kann lesen, was Sie hier schreiben.',
    submit: 'Alle fragen',
  },
  change: {
    title: 'Hilferuf ändern',
    consequence: 'Der Link und die Zusagen bleiben erhalten.',
    submit: 'Änderungen speichern',
  },
  end: {
    title: 'Hilferuf beenden',
    fields: {},
    consequence: 'Der Link zeigt dann, dass nichts mehr gebraucht wird. Das lässt sich nicht rückgängig machen.',
    submit: 'Hilferuf beenden',
  },
  removal: {
    title: 'Diese Zusage entfernen',
    fields: {},
    consequence: 'Sie zählt dann nicht mehr. Die Person sieht das auf ihrer Seite, erhält aber keine Nachricht.',
    submit: 'Zusage entfernen',
  },
  acts: {
    CallForHelpOpened: 'Um Hilfe gebeten',
    CallForHelpChanged: 'Hilferuf geändert',
    CallForHelpEnded: 'Hilferuf beendet',
    HelpPledged: 'Hilfe zugesagt',
    PledgeArrived: 'Ankunft eingetragen',
    PledgeWithdrawn: 'Zusage zurückgezogen',
    PledgeRemoved: 'Zusage entfernt',
  },
  recordSentences: {
    CallForHelpOpened: '{by} hat [um Hilfe gebeten](/calls-for-help/{call}): „{title}“.',
    CallForHelpChanged: '{by} hat einen [Hilferuf](/calls-for-help/{call}) geändert.',
    CallForHelpEnded: '{by} hat einen [Hilferuf](/calls-for-help/{call}) beendet.',
    'HelpPledged by': '{by} hat eine Zusage zu einem [Hilferuf](/calls-for-help/{call}) eingetragen.',
    HelpPledged: 'Jemand ohne Konto hat auf einen [Hilferuf](/calls-for-help/{call}) geantwortet.',
    PledgeArrived: '{by} hat eine Zusage zu einem [Hilferuf](/calls-for-help/{call}) als angekommen eingetragen.',
    PledgeWithdrawn: 'Eine Zusage zu einem [Hilferuf](/calls-for-help/{call}) wurde zurückgezogen.',
    PledgeRemoved: '{by} hat eine Zusage zu einem [Hilferuf](/calls-for-help/{call}) entfernt.',
  },
};

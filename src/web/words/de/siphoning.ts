// Who is after what.
import type { Words } from '../en/index.ts';
import { count } from './grammar.ts';

export const siphoning: Words['siphoning'] = {
  title: 'Wer was haben will',
  ownTitle: 'Ihre bisherigen Anfragen',
  none: 'Bisher hat kein Partner von außen etwas angefragt oder erhalten.',
  others: (n) => `${n} ${count(n, 'weiterer', 'weitere')} Partner`,
  togetherWith: (affiliates) => `Zusammen mit ${affiliates}`,
  asked: 'Angefragt',
  refused: 'Abgewiesen',
  received: 'Erhalten',
  nothing: 'nichts',
  never: 'nie',
  andMore: (n) => `und ${n} mehr`,
  times: (n, shown) => (n === 1 ? 'einmal' : n === 2 ? 'zweimal' : `${shown}-mal`),
  byRule: (rule, times) => [', durch ', rule, ` (${times})`],
  timesByRule: (times, rule) => [`${times}, durch `, rule],
  trendTitle: 'Tendenz',
  trend: (n, lately, before) =>
    `${lately} ${count(n, 'Abweisung', 'Abweisungen')} in den letzten vier Wochen, ${before} in den vier Wochen davor.`,
  noTrend: 'Keine Abweisung in den letzten acht Wochen.',

  includes: (affiliates) => `Die Zahlen schließen ${affiliates} ein.`,
  refusedOf: (n, refused, all, asked) =>
    `${refused} von ${asked} ${count(all, 'Anfrage', 'Anfragen')} ${count(n, 'wurde', 'wurden')} abgewiesen.`,
  toParty: 'Vertretung, verbundene Partner und Posten',
  fromParty: 'Übersicht der Anfragen und Abweisungen',
  byMaterial: 'Nach Material',
  noDealings: 'Für diesen Partner ist weder eine Anfrage noch eine Übergabe verzeichnet.',
  handovers: 'Letzte Übergaben',

  patterns: {
    title: 'Muster',
    about: 'Das zeigen die Einträge. Es kann gute Gründe dafür geben. Fragen Sie nach, bevor Sie Schlüsse ziehen.',
    see: (n) => (n === 1 ? 'Einträge ansehen' : `Alle ${n} Muster mit ihren Einträgen ansehen`),
    told: {
      'repeated-tries': ({ party, stuff }) => `${party} hat nach einer Abweisung erneut ${stuff} angefragt.`,
      'asked-by-affiliate': ({ party, later, stuff }) =>
        `${later} hat ${stuff} angefragt, nachdem der verbundene Partner ${party} damit abgewiesen worden war.`,
      'through-a-member': ({ party, later, stuff, days }) =>
        `${later ?? party} hat binnen ${days} Tagen nach einer Abweisung${later ? ` von ${party}` : ''} ${stuff} von einem Mitglied erhalten.`,
    },
    entry: {
      request: (party, what) => `${party} hat ${what} angefragt`,
      refusal: (party, what) => `${party} wollte ${what} und wurde abgewiesen`,
      handover: (party, what, member) => `${party} hat ${what} von ${member} erhalten`,
    },
    more: 'Einige ältere Einträge fehlen hier. Im Verlauf stehen alle.',
  },

  respond: {
    rule: 'Eine Regel hält Material dauerhaft von diesem Partner fern, wenn die Mitglieder dafür stimmen. Partner und Material können Sie im Formular ändern.',
    propose: 'Regel beantragen',
    barrier: 'Eine Sperre tut dasselbe für begrenzte Zeit.',
  },

  reports: {
    title: 'Am Tor und am Telefon',
    short: 'Gemeldet',
    about:
      'Was Außenstehende laut Mitgliedern versucht haben. Diese Meldungen schließen niemanden aus und zählen nicht als Abweisung.',
    none: 'Bisher hat niemand einen Versuch festgehalten.',
    count: (n) => `${n} ${count(n, 'Meldung eines Mitglieds', 'Meldungen von Mitgliedern')}`,
    all: 'Alle Meldungen',
    unknown: 'Unbekannt oder nicht eingetragen',
    by: (name) => `Gemeldet von ${name}`,
  },
  form: {
    title: 'Versuch festhalten',
    fields: {
      channel: { label: 'Wo war das?', options: { gate: 'Am Tor', phone: 'Am Telefon', other: 'Anderswo' } },
      statement: { label: 'Was ist geschehen?', hint: 'Wer war es, was wollte die Person, und was haben Sie gesagt?' },
      party: {
        label: 'Für wen hat die Person gehandelt?',
        hint: 'Überspringen Sie das, wenn Sie es nicht wissen oder der Partner nicht in der Liste steht.',
      },
      material: { label: 'Um welches Material ging es?' },
      occurredAt: { label: 'Wann war das?', hint: 'Lassen Sie das Feld leer, wenn es gerade eben war.' },
    },
    consequence:
      'Mitglieder sehen das als Ihre Meldung, mit Ihrem Namen. Der Partner sieht sie nicht und wird nicht ausgeschlossen.',
    submit: 'Festhalten',
  },
  withdrawal: {
    title: 'Meine Meldung zurückziehen',
    fields: {},
    consequence:
      'Sie wird nicht mehr angezeigt oder gezählt, bleibt aber in der Chronik. Um sie zu berichtigen, halten Sie den Versuch neu fest.',
    submit: 'Zurückziehen',
  },

  acts: {
    AttemptReportWithdrawn: 'Meldung eines Versuchs zurückgezogen',
    AttemptReported: 'Versuch von Außenstehenden festgehalten',
  },
  recordSentences: {
    AttemptReported: '{reporter} hat einen [Versuch](/reported-attempts) von Unbekannten gemeldet.',
    'AttemptReported party': '{reporter} hat einen [Versuch](/reported-attempts) von {party} gemeldet.',
    AttemptReportWithdrawn: '{actor} hat die Meldung eines Versuchs zurückgezogen.',
  },
};

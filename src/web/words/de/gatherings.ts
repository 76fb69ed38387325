// Gatherings and their programmes.
import type { Words } from '../en/index.ts';

export const gatherings: Words['gatherings'] = {
  title: 'Veranstaltungen',
  list: {
    all: 'Alle Veranstaltungen',
    ahead: 'Demnächst',
    past: 'Frühere Veranstaltungen',
    none: 'Zurzeit ist nichts geplant.',
    whoCan: 'Jedes Mitglied kann eine Veranstaltung planen, etwa ein Reparaturfest oder einen Tag der offenen Tür.',
  },
  states: { coming: 'Demnächst', on: 'Läuft gerade', over: 'Vorbei', cancelled: 'Abgesagt' },
  timings: { now: 'Jetzt', next: 'Als Nächstes' },
  programme: 'Programm',
  noProgramme: 'Es gibt kein Programm.',
  earlier: 'Schon vorbei',
  calendar: 'In meinen Kalender',
  share: 'Andere einladen',
  code: 'QR-Code des Links zu dieser Veranstaltung',
  whoCan: (name) =>
    `${name} organisiert diese Veranstaltung, zusammen mit den Verwaltern und Lagerhaltern. Diese Personen können Hinweise veröffentlichen und um Hilfe bitten.`,
  announcing: {
    title: 'Besucher informieren',
    label: 'Hinweis',
    hint: 'Zum Beispiel: Das Nordtor ist blockiert. Kommen Sie über den Deich.',
    submit: 'Veröffentlichen',
    posted: (when) => `Veröffentlicht: ${when}`,
    takeDown: 'Hinweis entfernen',
  },
  material: {
    title: 'Material',
    at: (site) => `Was während der Veranstaltung hier erfasst wurde: ${site}. Nur Mitglieder sehen das.`,
    everywhere: 'Was während der Veranstaltung in der ganzen Gemeinschaft erfasst wurde. Nur Mitglieder sehen das.',
    cameIn: 'Eingegangen',
    wentOut: 'Ausgegangen',
    refused: 'Abgelehnt',
    nothing: 'Nichts.',
    refusals: (n) => (n === 1 ? '1 Ablehnung' : `${n} Ablehnungen`),
  },
  place: (name) => `${name} (Ort)`,
  fields: {
    title: { label: 'Name' },
    where: { label: 'Wo findet sie statt?', hint: 'So, wie Sie es einem Gast sagen würden.' },
    startsAt: { label: 'Beginn' },
    endsAt: { label: 'Ende' },
    description: { label: 'Was sollten Besucher wissen?' },
    site: {
      label: 'Anlage oder Ort',
      hint: 'Mitglieder sehen danach, welches Material dort ein- und ausging. Ohne Angabe gilt die ganze Gemeinschaft.',
    },
    programme: {
      label: 'Programm',
      hint: 'Füllen Sie je Programmpunkt einen Kasten aus, dann erscheint der nächste.',
      columns: {
        title: { label: 'Was findet statt?' },
        startsAt: { label: 'Von' },
        endsAt: { label: 'Bis' },
        where: { label: 'Raum oder Stand' },
      },
    },
  },
  plan: {
    title: 'Veranstaltung planen',
    consequence: 'Alle können sie sofort sehen, auch ohne Konto. Sie können sie ändern, bis sie vorbei ist.',
    submit: 'Veranstaltung veröffentlichen',
  },
  change: {
    title: 'Planung ändern',
    consequence:
      'Die öffentliche Seite ändert sich sofort. Wenn Sie die Veranstaltung verlegen, veröffentlichen Sie auch einen Hinweis.',
    submit: 'Änderungen speichern',
  },
  cancel: {
    title: 'Veranstaltung absagen',
    fields: { reason: { label: 'Warum wird sie abgesagt?', hint: 'Alle können das lesen.' } },
    consequence: 'Ihre Seite zeigt die Absage, und ihre Hilferufe enden. Das lässt sich nicht rückgängig machen.',
    submit: 'Veranstaltung absagen',
  },
  acts: {
    GatheringPlanned: 'Veranstaltung geplant',
    GatheringChanged: 'Veranstaltung geändert',
    GatheringCancelled: 'Veranstaltung abgesagt',
    AnnouncementPosted: 'Hinweis veröffentlicht',
    AnnouncementTakenDown: 'Hinweis entfernt',
  },
  recordSentences: {
    GatheringPlanned: '{actor} hat eine [Veranstaltung](/gatherings/{gathering}) geplant: „{title}“.',
    GatheringChanged: '{actor} hat die Planung einer [Veranstaltung](/gatherings/{gathering}) geändert: „{title}“.',
    GatheringCancelled: '{actor} hat eine [Veranstaltung](/gatherings/{gathering}) abgesagt.',
    AnnouncementPosted: '{actor} hat zu einer [Veranstaltung](/gatherings/{gathering}) mitgeteilt: „{text}“',
    AnnouncementTakenDown: '{actor} hat einen Hinweis zu einer [Veranstaltung](/gatherings/{gathering}) entfernt.',
  },
};

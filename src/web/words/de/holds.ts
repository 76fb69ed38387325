// Lots on hold.
import type { Words } from '../en/index.ts';

export const holds: Words['holds'] = {
  onHold: 'Sichergestellt.',
  orderedBy: (name, place, until) => `${name} hat die Posten am Ort „${place}“ bis ${until} sichergestellt.`,
  voted: (place, until) => `Die Posten am Ort „${place}“ sind per Abstimmung bis ${until} sichergestellt.`,
  onlyMoved: 'Sie dürfen nur in Sicherheit gebracht oder gezählt werden und bleiben auch am neuen Ort sichergestellt.',
  forbidden: 'Während der Sicherstellung alles außer Umlagern und Zählen.',
  askSteward: 'Die Verwaltung kann die Sicherstellung aufheben.',
  withdrawFirst: 'Um diesen Posten umzulagern, ziehen Sie zuerst das Angebot zurück.',
  seeIncident: 'Zum Vorfall',
  move: 'In Sicherheit bringen',
  count: 'Die Posten hier zählen',
  lotsOnHold: (n) =>
    n === 0 ? 'Hier gilt eine Sicherstellung' : `${n} Posten ${n === 1 ? 'ist' : 'sind'} sichergestellt`,
  moved: 'In Sicherheit gebracht',
  more: (n) => `und ${n} weitere`,
  seePlace: 'Alle Posten an diesem Ort',
  ended: 'Die Sicherstellung ist beendet',
  liftedBy: (name) => `${name} hat sie vorzeitig aufgehoben.`,
  needsVote: (day) => `Bis zum ${day} braucht eine Wiederholung eine Abstimmung.`,
  propose: 'Wiederholung beantragen',
  repeats: 'Die Sicherstellung wird für 72 Stunden wiederholt. Die Posten dürfen nur umgelagert oder gezählt werden.',
  covers: (place) => `Sie gilt für die Posten am Ort „${place}“. Den Ort sehen nur Mitglieder.`,
  protect: 'Die Posten schützen',
  whatFor:
    'Sichergestellte Posten können bis zu 72 Stunden lang nicht verkauft, übergeben, verbraucht oder geändert werden.',
  needsPlace:
    'Dieser Vorfall nennt keinen Ort. Um Posten sicherzustellen, lösen Sie den Alarm an dem Ort aus, an dem sie lagern.',
  whoCan: 'Lagerhalter und Wächter können das anordnen.',
  off: 'Die Satzung erlaubt es nicht, Posten sicherzustellen.',
  seeRule: 'Zur Regel',
  order: {
    title: 'Die Posten an diesem Ort sicherstellen',
    fields: { hours: { label: 'Für wie viele Stunden?', hint: 'Höchstens 72.' } },
    consequence:
      'Die Posten dürfen dann nur in Sicherheit gebracht oder gezählt werden. Offene Angebote können nicht angenommen werden. Die Verwaltung kann die Sicherstellung aufheben. Eine Wiederholung binnen 30 Tagen braucht eine Abstimmung.',
    submit: 'Posten sicherstellen',
  },
  lift: {
    title: 'Sicherstellung aufheben',
    fields: {},
    consequence:
      'Die Posten können wieder übergeben und verbraucht werden. Eine neue Sicherstellung hier binnen 30 Tagen braucht eine Abstimmung.',
    submit: 'Sicherstellung aufheben',
  },
  acts: {
    HoldOrdered: 'Posten sichergestellt',
    HoldLifted: 'Sicherstellung aufgehoben',
  },
  recordSentences: {
    HoldOrdered: '{by} hat die Posten am Ort „{location}“ bis {until} [sichergestellt](/incidents/{incident}).',
    HoldRepeated:
      'Die Posten am Ort „{location}“ wurden per Abstimmung erneut bis {until} [sichergestellt](/incidents/{incident}).',
    HoldLifted: '{by} hat die [Sicherstellung](/incidents/{incident}) am Ort „{location}“ aufgehoben.',
  },
};

// Founding a community.
import type { Words } from '../en/index.ts';
import { first, spelled } from './grammar.ts';

export const founding: Words['founding'] = {
  few: (n) => spelled(n, 'ein'),
  nothing: 'Hier gibt es noch keine Gemeinschaft',
  whoBegins:
    'Wer diesen Dienst gestartet hat, hat einen Link zur Gründung. Er steht im Terminal, in dem der Dienst läuft.',
  another: 'Dieser Befehl gibt einen neuen Link aus:',
  eachStart: 'Jeder Start des Dienstes gibt einen neuen Link aus.',
  start: 'Eine Gemeinschaft gründen',
  yours: 'Sie gründen die Gemeinschaft, aber sie gehört Ihnen nicht. Alle haben eine Stimme.',
  name: 'Name der Gemeinschaft',
  founder: 'Ihr Name',
  charter: 'Worauf Sie sich alle einigen',
  charterText: 'Über das, was wir zurückgewinnen, entscheiden wir gemeinsam.',
  rest: (founders, language) => [`${first(founders)} Gründende, ${language}, Ortszeit `, ''],
  founders: 'Gründende, Sie mitgezählt',
  foundersHint: 'Mindestens drei.',
  language: 'Sprache',
  timeZone: 'Zeitzone',
  howToDecide: 'Wie wollen Sie entscheiden?',
  changeLater: 'Jede Regel lässt sich später durch eine Abstimmung ändern.',
  presets: {
    small: {
      name: 'Eine kleine Gruppe',
      about:
        'Abstimmungen beginnen sofort und dauern drei Tage. Haben alle abgestimmt, kann die Verwaltung vorzeitig schließen. Sitzungen können per Handzeichen entscheiden, und Notsitzungen sind erlaubt.',
    },
    town: {
      name: 'Eine Stadt',
      about:
        'Mitglieder haben drei Tage zum Lesen und sieben zum Abstimmen, online oder auf Papier. Das Auszählen dauert bis zu zwei weitere Tage. Notsitzungen sind erlaubt.',
    },
  },
  adjust: 'Diese Regeln anpassen',
  keepers: 'Die Gründenden sind auch Lagerhalter',
  keepersHint: 'Dann können sie Material wiegen, verkaufen und übergeben.',
  publicity: 'Was dürfen Sie öffentlich zeigen?',
  publicityHint:
    'In Geschichten, Berichten und auf Live-Seiten. Welche Außenstehenden Sie eintragen, ist immer öffentlich. Wo Material lagert, wird nie veröffentlicht.',
  readRules: 'Die Regeln lesen',
  nextSteps: 'Zu den nächsten Schritten',
  begin: 'Gemeinschaft gründen',
  next: 'Wie es weitergeht',
  steps: [
    ['Sie laden die anderen ein', 'Sie öffnen einen Link oder scannen einen Code.'],
    ['Alle Gründenden stimmen dem Text oben zu', 'Damit beginnt die Gemeinschaft.'],
    ['Sie laden alle übrigen ein', 'Von da an ändern nur noch Abstimmungen die Regeln.'],
  ],
  needs: (name, missing) => [
    `${name} braucht noch`,
    `${missing === 1 ? 'eine weitere Person' : `${spelled(missing)} weitere Personen`} zum Gründen.`,
  ],
  invite: (i) =>
    `${['Die erste', 'Die zweite', 'Die dritte', 'Die vierte', 'Die fünfte', 'Die sechste'][i] ?? `Die ${i + 1}.`} Person einladen`,
  subject: (name) => `${name} mit uns gründen`,
  oneEach: (day) => `Der Link gilt für eine Person, bis ${day}.`,
  isOver: 'Diese Einladung ist abgelaufen, und niemand hat sie angenommen.',
  offerAnew: 'Neuen Link erstellen',
  replace: 'An die falsche Person geschickt? Neuen Link erstellen',
  begins: (founders) => `Die Gemeinschaft beginnt, wenn alle ${founders} zugestimmt haben.`,
  tryIt:
    'Um es selbst als zweite Person auszuprobieren, öffnen Sie den Link in einem privaten Fenster. Hier bleiben Sie angemeldet.',
  youToo: 'Sie haben noch nicht zugestimmt',
  agree: 'Ich stimme zu',
  begun: (founders, name) => [`Alle ${founders} Gründenden sind da.`, `${name} ist gegründet.`],
  inviteAll: 'Alle übrigen einladen',
  wait: (founders) => `Sie haben zugestimmt. Die Gemeinschaft beginnt, wenn das alle ${founders} getan haben.`,
  visitor:
    'Die Gründenden einigen sich gerade auf diesen Text. Kommen Sie wieder, wenn die Gemeinschaft gegründet ist.',
};

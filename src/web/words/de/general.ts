// The frame of pages, and what every page may say.
import type { TimeLeft } from '../../formats.ts';
import type { Words } from '../en/index.ts';
import { count } from './grammar.ts';

export const frame: Words['frame'] = {
  skip: 'Zum Inhalt',
  pages: 'Seiten',
  today: 'Heute',
  decisions: 'Beschlüsse',
  materials: 'Material',
  defence: 'Schutz',
  people: 'Menschen',
  more: 'Mehr',
  signIn: 'Anmelden',
  me: 'Meine Seite',
  now: 'Jetzt',
  live: (entry) => `live, Eintrag ${entry}`,
  history: 'Verlauf',
  readPast: 'Früheren Stand ansehen',
  anyMoment: 'Oder einen anderen Zeitpunkt',
  read: 'Lesen',
  close: 'Schließen',
  reading: 'Sie lesen den Stand vom',
  before: (title) => `Davor: ${title}`,
  after: (title) => `Danach: ${title}`,
  backToNow: 'Zum aktuellen Stand',
  news: (n) => `Neu: ${n}. Anzeigen`,
  layer: { community: 'Menschen', governance: 'Abstimmungen', custody: 'Material', defence: 'Schutz' },
};

export const time: Words['time'] = {
  today: (clock) => `heute, ${clock}`,
  tomorrow: (clock) => `morgen, ${clock}`,
  yesterday: (clock) => `gestern, ${clock}`,
  clock: ({ days, hours, minutes }: TimeLeft) => {
    if (days > 0) return [String(days), `${count(days, 'Tag', 'Tage')}${hours > 0 ? `, ${hours} Std.` : ''}`];
    if (hours > 0)
      return [String(hours), `${count(hours, 'Stunde', 'Stunden')}${minutes > 0 ? `, ${minutes} Min.` : ''}`];
    return [String(minutes), count(minutes, 'Minute', 'Minuten')];
  },
  left: ({ days, hours, minutes }) =>
    days > 1
      ? `noch ${days} Tage`
      : days * 24 + hours > 0
        ? `noch ${days * 24 + hours} ${count(days * 24 + hours, 'Stunde', 'Stunden')}`
        : `noch ${minutes} ${count(minutes, 'Minute', 'Minuten')}`,
  lasting: (parts) => {
    const names = {
      days: ['Tag', 'Tage'],
      hours: ['Stunde', 'Stunden'],
      minutes: ['Minute', 'Minuten'],
      seconds: ['Sekunde', 'Sekunden'],
    } as const;
    return parts.map(([n, unit]) => `${n} ${names[unit][n === 1 ? 0 : 1]}`).join(' und ') || 'keine Zeit';
  },
};

export const units: Words['units'] = {
  KGM: (n) => `${n} kg`,
  TNE: (n, many) => `${n} ${many ? 'Tonnen' : 'Tonne'}`,
  GRM: (n) => `${n} g`,
  LTR: (n) => `${n} Liter`,
  MTQ: (n) => `${n} m³`,
  H87: (n) => `${n} Stück`,
};

export const people: Words['people'] = {
  said: (text) => `„${text}“`,
  somebody: 'jemand',
  member: 'ein Mitglied',
  allOfUs: 'uns allen',
  you: 'Sie',
};

export const refused: Words['refused'] = {
  title: (status) => (status === 404 ? 'Hier ist nichts' : status >= 500 ? 'Das hat nicht geklappt' : 'Das geht nicht'),
  earliestLastDay: (day) =>
    `Wird die Abstimmung heute angesetzt, ist der früheste mögliche letzte Tag ${day}. Planen Sie ein paar Tage mehr ein.`,
  nothingHere: 'Die Adresse ist vielleicht falsch geschrieben, oder Sie dürfen nicht sehen, was hier steht.',
  members: 'Das können nur Mitglieder lesen',
  signInFirst: 'Melden Sie sich an, um weiterzumachen',
  ended: 'Sie sind nicht mehr angemeldet',
  kept: 'Was Sie geschrieben haben, steht unten. Melden Sie sich in einem anderen Tab an und senden Sie es dann noch einmal.',
  again: 'Noch einmal senden',
  typed: 'Was Sie geschrieben haben',
  toToday: 'Zur Seite von heute',
  mend: (n) => count(n, 'Eine Angabe fehlt oder stimmt nicht', `${n} Angaben fehlen oder stimmen nicht`),
  failed:
    'Der Fehler liegt bei uns, nicht bei Ihnen. Es wurde nichts festgehalten. Versuchen Sie es gleich noch einmal.',
  onRecord: 'Diese Ablehnung ist festgehalten.',
};

export const faults: Words['faults'] = {
  amount: 'Geben Sie eine Zahl ein, etwa 12,5.',
  missing: 'Füllen Sie das aus.',
  isLength: 'Das ist zu kurz oder zu lang.',
  catalogued: 'Dieser Name steht schon im Katalog. Wählen Sie dieses Material oder einen anderen Namen.',
  hazardIsMarked:
    'Dieser Schlüssel steht für gefährlichen Abfall. Ergänzen Sie das *, oder wählen Sie den Schlüssel der ungefährlichen Art.',
  maxLength: 'Das ist zu lang.',
  agendaItems: 'Geben Sie höchstens 100 Punkte ein, jeden in einer eigenen Zeile mit höchstens 500 Zeichen.',
  matches: 'Das Format stimmt nicht.',
  isIn: 'Wählen Sie eines davon.',
  arrayMinSize: 'Wählen Sie mehr davon aus.',
  arrayMaxSize: 'Wählen Sie weniger davon aus.',
  ticked: 'Kreuzen Sie mindestens eines an.',
  sharesGiven: 'Geben Sie mindestens einem Stadtteil oder Zweck einen Anteil.',
  sharesInPercent: 'Geben Sie jeden Anteil in Prozent mit höchstens zwei Nachkommastellen an, etwa 12,5.',
  sharesNamed: 'Benennen Sie jeden Zweck, der einen Anteil hat, mit lateinischen Buchstaben oder Ziffern.',
  sharesShort: 'Der Name eines Zwecks darf höchstens 50 Zeichen lang sein.',
  sharesDistinct: 'Ein Zweck steht doppelt da. Behalten Sie nur eine Zeile dafür.',
  sharesFit: 'Die Anteile ergeben mehr als 100 %. Verringern Sie mindestens einen.',
  isInt: 'Geben Sie eine ganze Zahl ein.',
  isInOrder: 'Wählen Sie Datum und Uhrzeit.',
  isDay: 'Wählen Sie einen Tag.',
  noMaterial: 'Nennen Sie mindestens ein Material. Sonst würde nichts durchgesetzt.',
  noRule: 'Fügen Sie eine Regel hinzu. Sonst würde nichts durchgesetzt.',
  noResponse: 'Geben Sie eine Zahl von Ablehnungen an, kreuzen Sie eine Rolle an, oder beides.',
  candidateTwice: 'Diese Person steht schon zur Wahl. Wählen Sie jemand anderen oder entfernen Sie diese Option.',
  isLasting: 'Wählen Sie eine Dauer zwischen einer Minute und 366 Tagen.',
  isPhoneNumber: 'Geben Sie eine Telefonnummer in Ziffern ein, etwa 112 oder +49 30 23125 000.',
  isEmail: 'Schreiben Sie sie so: name@example.org.',
  share: 'Geben Sie einen Anteil ein, etwa 1/3 oder 40 %.',
  shareAboveZero: 'Geben Sie mehr als 0 % ein.',
  halfAtMost: 'Geben Sie höchstens 50 % ein.',
  halfAtLeast: 'Geben Sie mindestens 50 % ein, damit keine Minderheit die Mehrheit überstimmt.',
  moreThanAll: 'Mehr als 100 % gibt es nicht. Wählen Sie „mindestens“.',
  topics: 'Schreiben Sie jedes Thema mit lateinischen Buchstaben oder Ziffern.',
  privacyClash:
    'Sind Stimmen in der Regel versiegelt oder geheim, kann kein Umschwung die Abstimmung verlängern, und geheime Stimmen lassen sich nicht übertragen. Schalten Sie zuerst diese Regeln ab, oder lassen Sie die Stimmen offen.',
  emergencyClash:
    'Eine Notsitzung braucht eine höhere Mehrheit als eine gewöhnliche Abstimmung. Erhöhen Sie zuerst jene, oder lassen Sie die gewöhnliche niedriger.',
  admissionClash:
    'Eine Aufnahme kann nicht mehr Personen der Verwaltung verlangen, als mindestens im Amt sind. Ändern Sie zuerst die andere Regel.',
  ratifyingClash:
    'Ein Notbeschluss würde enden, bevor eine gewöhnliche Abstimmung ihn bestätigen kann. Halten Sie Abstimmungen kürzer, oder lassen Sie Notbeschlüsse länger gelten.',
  other: 'Das stimmt noch nicht.',
};

export const readable: Words['readable'] = {
  data: 'Gespeicherte Daten',
  from: (entry) => `Stand von Eintrag ${entry} des Protokolls.`,
  nothing: 'Hier ist noch nichts.',
  next: 'Weiter',
  yes: 'ja',
  no: 'nein',
  api: 'Was man hier tun kann, steht in der API-Beschreibung.',
  spreadsheet: 'Als Tabelle herunterladen',
};

export const example: Words['example'] = {
  title: 'Das ist ein Beispiel.',
  be: 'Alles hier ist erfunden. Wählen Sie eine Person und probieren Sie alles aus:',
  skip: 'Zur nächsten Frist springen',
  parts: {
    steward: 'Verwaltung',
    member: 'Mitglied',
    keeper: 'Lager',
    guardian: 'Wächter',
    arbiter: 'Schiedsperson',
    chronicler: 'Chronik',
    outsider: 'von außen',
    visitor: 'Gast',
  },
};

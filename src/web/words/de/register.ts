// Das Melderegister einer Gemeinde: einlesen, bestätigen, und die Briefe an alle, die darin stehen.
import type { Words } from '../en/index.ts';
import { columns } from './columns.ts';
import { count, first, spelled } from './grammar.ts';

const people = (n: string, many: number): string => `${n} ${count(many, 'Person', 'Personen')}`;

export const register: Words['register'] = {
  title: 'Das Melderegister',
  back: 'Zurück zu allen Mitgliedern',
  start: ['Das Melderegister', 'einlesen.'],
  what: 'Alle, die darin stehen, werden Mitglieder und können abstimmen. Sie sehen zuerst, was sich ändern würde. Dann bestätigen es andere aus der Verwaltung.',
  stewardsOnly: 'Nur die Verwaltung kann ein Melderegister einlesen.',
  file: 'Das Register als Datei',
  fileHint:
    'Aus dem Programm der Gemeinde oder einer Tabelle, als CSV oder Excel (.xlsx). Zu jeder Person gehören eine Nummer und ein Name.',
  columns: {
    ...columns,
    meanings: {
      number: 'Nummer der Person',
      name: 'Ganzer Name',
      firstName: 'Vorname',
      lastName: 'Nachname',
      member: 'Verweis auf ein bestehendes Mitglied',
    },
  },
  whose: 'Wer steht in dieser Datei?',
  everybody: 'Alle aus dem Register. Mitglieder, die darin fehlen, werden gestrichen.',
  some: 'Nur einige Personen. Niemand wird gestrichen.',
  look: 'Ansehen, was darin steht',
  example: {
    caption: 'So kann sie aussehen',
    rows: [
      ['Nummer', 'Nachname', 'Vorname'],
      ['04711', 'Lind', 'Pia'],
      ['04712', 'Berg', 'Nils'],
    ],
  },

  mend: (n, many) => `${n} ${count(many, 'Zeile ist', 'Zeilen sind')} zu korrigieren`,
  mendHow:
    'Aus der Datei wurde nichts übernommen. Korrigieren Sie diese Zeilen darin, und wählen Sie die Datei noch einmal.',
  moreFaults: (n) => `Es gibt ${n} weitere. Sie werden genannt, wenn diese korrigiert sind.`,
  line: (n) => `Zeile ${n}`,
  faults: {
    'no-number': () => 'Die Nummer fehlt. Ergänzen Sie sie, oder löschen Sie die Zeile, wenn sie zu niemandem gehört.',
    'no-name': () => 'Der Name fehlt. Ergänzen Sie ihn, oder löschen Sie die Zeile, wenn sie zu niemandem gehört.',
    'too-long': () => 'Nummer oder Name haben mehr als 100 Zeichen. Kürzen Sie sie.',
    duplicate: ({ sameAs }) =>
      `Diese Nummer steht auch in Zeile ${sameAs}, vielleicht anders geschrieben. Jede Person darf nur einmal vorkommen.`,
    'spoiled-number': ({ text }) =>
      `Die Tabelle hat aus der Nummer „${text}“ gemacht. Formatieren Sie die Spalte als Text, und geben Sie die Nummer neu ein.`,
    'not-utf-8': () => 'Im Namen sind Buchstaben verstümmelt. Speichern Sie die Datei noch einmal als „CSV UTF-8“.',
    malformed: () =>
      'Die Zeile hat mehr Spalten als die Kopfzeile, oder ein Anführungszeichen, das nicht endet. Steht in einem Namen ein Komma, setzen Sie den Namen in Anführungszeichen.',
    'not-csv': () =>
      'Nur CSV- und .xlsx-Dateien sind lesbar. Öffnen Sie eine .ods- oder .xls-Datei, wählen Sie „Speichern unter“ und dann „Excel (.xlsx)“, ohne Kennwort.',
    'too-large': () =>
      'Die Tabelle hat über 500 Spalten, oder die Arbeitsmappe hat entpackt über 64 MiB oder fünf Millionen Zellen. Kopieren Sie die nötigen Spalten in eine neue Datei.',
    namesake: () => 'Jemand mit diesem Namen ist schon Mitglied.',
    'no-such-member': () => 'Die Spalte „member“ nennt jemanden, der kein Mitglied ist. Lassen Sie sie leer.',
  },
  empty: 'In der Datei steht niemand. Unter der Zeile mit den Überschriften muss für jede Person eine Zeile stehen.',

  whoIsWho: ['Sind das', 'dieselben Personen?'],
  whoHow: 'Sie heißen wie jemand, der schon Mitglied ist. Niemand soll zwei Stimmen haben.',
  onRegister: (name, line) => `${name}, in Zeile ${line}`,
  same: (name) => `Das ist ${name}, schon Mitglied`,
  another: 'Das ist jemand anderes',
  goOn: 'Weiter',

  nobodyNew: ['Dieses Register', 'ändert nichts.'],
  nobodyNewWhy: 'Alle in der Datei sind schon Mitglieder, unter demselben Namen.',
  says: (n, many) =>
    many === 0
      ? ['Niemand Neues', 'steht in diesem Register.']
      : [people(n, many), `${count(many, 'wird Mitglied', 'werden Mitglieder')}.`],
  known: (n, many) =>
    `${people(n, many)} in der Datei ${count(many, 'ist', 'sind')} schon ${count(many, 'Mitglied', 'Mitglieder')}.`,
  new: (n) => `Neu: ${n}`,
  renamed: (n) => `Unter anderem Namen: ${n}`,
  becomes: (from, to) => [`${from} heißt jetzt`, to],
  missing: (n) => `Nicht mehr im Register: ${n}`,
  missingHow:
    'Sie werden zwei Wochen nach dem Inkrafttreten gestrichen. Bis dahin können sie selbst oder jemand aus der Verwaltung das verhindern.',
  former: (n) => `Ehemalige Mitglieder: ${n}`,
  formerHow:
    'Diese Personen stehen in der Datei, aber ihre Mitgliedschaft ist beendet. Daran ändert das Register nichts.',
  numbers: (n) => `Mitglieder, die man nun an ihrer Nummer findet: ${n}`,
  moreNames: (n) => `und ${n} weitere`,
  next: 'Weitere Namen',
  votes: 'Was Abstimmungen brauchen',
  now: 'Jetzt',
  afterwards: 'Danach',
  members: 'Mitglieder',
  quorum: 'Müssen Ja oder Nein sagen',
  tooFewOnline: (n, many) =>
    `Erst ${people(n, many)} ${count(many, 'kann', 'können')} online abstimmen. Bis genug andere ihren Brief haben oder auf Papier abstimmen, scheitern Abstimmungen. Verschicken Sie die Briefe deshalb gleich.`,
  ask: 'Andere aus der Verwaltung um Bestätigung bitten',
  saved: 'Das Register ist gespeichert',
  savedHow: 'Die Seiten brauchen einen Moment, bis sie es zeigen. Sie müssen nichts erneut senden.',
  toSaved: 'Stand ansehen',
  skipped: (n, many) =>
    `${n} ${count(many, 'Zeile der Datei wurde', 'Zeilen der Datei wurden')} wegen einer Spalte wie Status oder Austritt ausgelassen.`,
  askHow: 'Bevor das geschehen ist, ändert sich nichts.',
  otherFile: 'Eine andere Datei wählen',

  waits: ['Dieses Register', 'wartet auf Bestätigung.'],
  bringer: (name, more) =>
    `${name} hat es eingelesen. ${first(spelled(more))} ${count(more, 'weitere Person', 'weitere')} aus der Verwaltung ${count(more, 'muss', 'müssen')} es bestätigen.`,
  tooFewStewards:
    'Dazu braucht es drei Personen in der Verwaltung, und es sind weniger. Wählen Sie zuerst noch jemanden: Schlagen Sie das zur Abstimmung vor.',
  confirmed: ['Dieses Register', 'ist bestätigt.'],
  entersAt: (when) => `Es gilt ab: ${when}. Bis dahin kann jede Person aus der Verwaltung es ablehnen.`,
  confirm: 'Dieses Register bestätigen',
  done: 'Sie haben es bestätigt.',
  reject: 'Ablehnen',
  rejectReason: 'Warum? Alle Mitglieder können das lesen.',
  takeBack: 'Zurückziehen',
  over: ['Dieses Register', 'ist erledigt.'],
  overWhy: 'Es gilt bereits oder wurde abgelehnt.',

  fromPeople: 'Das Melderegister einlesen',
  fromPeopleHow: 'Gibt es eine Liste aller, die hier wohnen? Dann muss niemand einzeln eingeladen werden.',
  toLetters: 'Briefe drucken für alle, die noch nicht online abstimmen können',

  letters: {
    title: 'Briefe',
    waiting: (n, many) =>
      many === 0
        ? ['Alle', 'können online abstimmen.']
        : [people(n, many), `${count(many, 'kann', 'können')} noch nicht online abstimmen.`],
    how: 'Sie bekommen je einen Brief mit einem Code. Damit können sie sich am eigenen Handy anmelden, sobald jemand anderes aus der Verwaltung bestätigt hat, wer sie sind. Auf Papier können sie schon abstimmen.',
    contact: 'Wen können die Leute fragen?',
    contactHint: 'Das steht in jedem Brief: ein Name und eine Telefonnummer oder ein Schalter.',
    make: (n, many) => `${n} ${count(many, 'Brief', 'Briefe')} schreiben`,
    made: (n, many) =>
      `${n} ${count(many, 'Brief', 'Briefe')} von Ihnen ${count(many, 'ist', 'sind')} noch nicht beantwortet`,
    again: 'Noch einmal drucken',
    byOthers: (n, many) =>
      `${n} ${count(many, 'Brief', 'Briefe')} von anderen ${count(many, 'ist', 'sind')} noch nicht beantwortet.`,
    claimed: (n, many) => `${people(n, many)} ${count(many, 'hat', 'haben')} den Code benutzt`,
    confirmThem: 'Sehen, wer zu bestätigen ist',
    ready: (n, many) => [`${n} ${count(many, 'Brief ist', 'Briefe sind')}`, 'fertig zum Drucken.'],
    print: 'Drucken Sie diese Seite: Jeder Brief kommt auf ein eigenes Blatt, dieser Text nicht.',
    hereAlone:
      'Noch erreicht niemand diesen Dienst: Seine Adresse gilt nur auf diesem Rechner. Wer ihn betreibt, kann ihm mit der Option --public-url eine öffentliche geben.',
    secret: 'Wer einen Brief hat, kann ihn beantworten. Stecken Sie jeden in einen Umschlag.',
    back: 'Zurück zu den Briefen',
  },
  letter: {
    subject: (community) => ['Ihre Stimme in', community],
    why: (community) =>
      `Sie stehen im Melderegister und sind deshalb Mitglied von ${community}. Mit diesem Brief können Sie am Handy oder Computer abstimmen.`,
    scan: 'Scannen Sie das mit der Kamera Ihres Telefons.',
    orOpen: 'Oder öffnen Sie diese Adresse',
    andType: 'und geben Sie diesen Code ein:',
    afterwards:
      'Sie sehen dann eine kurze Nummer. Nennen Sie sie der Stelle, die unten steht. So weiß man dort, dass Sie es sind.',
    until: (day) => `Der Code ist nur für Sie. Er gilt bis ${day}.`,
    paper: 'Sie möchten lieber auf Papier abstimmen? Das können Sie, ohne jetzt etwas zu tun.',
    questions: 'Fragen?',
    qr: 'Die Adresse mit Ihrem Code als QR-Code',
  },
  claim: {
    title: 'Ihr Brief',
    headline: (community) => ['Abstimmen in', `${community}.`],
    how: 'Sie haben einen Brief mit einem Code. Geben Sie ihn hier ein.',
    accountFirst: 'Melden Sie sich zuerst an. Dann kommt der Code.',
    code: 'Code aus dem Brief',
    codeHint: 'Sechzehn Buchstaben und Ziffern, wie K7QF-2MXR-9TPA-H3WD',
    act: 'Weiter',
    almost: (name) => [`${name},`, 'ein Schritt fehlt noch.'],
    tell: 'Nennen Sie diese Nummer der Stelle, die in Ihrem Brief steht:',
    why: 'Dort wird bestätigt, dass Sie es sind. Danach sind Sie hier angemeldet, auf diesem Gerät.',
    look: 'Bin ich schon drin?',
    isIn: (name) => ['Sie sind hier angemeldet als', `${name}.`],
    canVote:
      'Sie können jetzt auf diesem Gerät mitmachen. Mit einer Mailadresse kommen Sie wieder herein, falls Sie es verlieren.',
    addAddress: 'Mailadresse angeben',
    notYours: 'Ist der Brief für jemand anderen?',
    haveLetter: 'Haben Sie einen gedruckten Brief mit einem Code?',
    enterCode: 'Code eingeben',
    forAnother:
      'Öffnen Sie ihn auf dem Gerät dieser Person. Melden Sie sich nur ab, wenn Sie wieder hereinkommen: Ein Brief gilt nur einmal.',
  },
  recognise: {
    title: 'Wer ist es?',
    headline: (n) =>
      n === 0
        ? ['Niemand wartet', 'auf Ihre Bestätigung.']
        : [`${first(spelled(n))} ${count(n, 'Person wartet', 'Personen warten')}`, 'auf Bestätigung.'],
    how: 'Sie haben den Code aus einem Brief oder aus der Verwaltung benutzt. Fragen Sie sie nach der kurzen Nummer auf ihrem Bildschirm, persönlich oder am Telefon. Ist es die, die hier steht, bestätigen Sie es.',
    number: 'Nummer',
    confirm: (name) => `Ja, das ist ${name}`,
    done: (name) => `Bestätigt: ${name} kann jetzt auf dem eigenen Gerät mitmachen.`,
    own: 'Sie haben den Code selbst erstellt. Deshalb muss jemand anderes aus der Verwaltung bestätigen.',
    wrong: 'Es ist jemand anderes. Abbrechen',
    lost: (n) => `${first(spelled(n, 'ein'))} ${count(n, 'Mitglied hat', 'Mitglieder haben')} alle Geräte verloren`,
  },
};

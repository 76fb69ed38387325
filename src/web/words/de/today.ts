// The first page.
import { strong } from '../../kit/phrase.tsx';
import type { TimeLeft } from '../../formats.ts';
import type { Words } from '../en/index.ts';
import { count, first, spelled } from './grammar.ts';

const within = ({ days, hours, minutes }: TimeLeft): string =>
  days > 1
    ? `${days} Tagen`
    : days * 24 + hours > 0
      ? `${days * 24 + hours} ${count(days * 24 + hours, 'Stunde', 'Stunden')}`
      : `${minutes} ${count(minutes, 'Minute', 'Minuten')}`;

const situation: Words['today']['situation'] = {
  forming: (members, accepted, founders) => [
    'Die Gemeinschaft entsteht: ',
    members(`${accepted === 0 ? 'niemand' : spelled(accepted, 'eine Person')} von ${spelled(founders)}`, 'strong'),
    ` ${accepted < 2 ? 'hat' : 'haben'} die Satzung angenommen.`,
  ],
  oneVote: (vote, title, prospect, closes) => {
    const ends = {
      passed: 'und würde durchkommen.',
      NotApproved: 'und würde scheitern.',
      Tied: 'und steht unentschieden.',
      NoQuorum: 'aber bisher haben zu wenige abgestimmt.',
      unknown: `bis ${closes}.`,
    }[prospect];
    const comma = prospect === 'NoQuorum' ? ',' : '';
    return title === undefined
      ? [vote('Eine Abstimmung läuft'), `${comma} ${ends}`]
      : ['Die Abstimmung über ', vote(`„${title}“`), ` läuft${comma} ${ends}`];
  },
  votes: (votes, all, prospects, list) => {
    const open = votes(`${first(spelled(all))} Abstimmungen`, 'strong');
    const [only, ...others] = prospects;
    if (only && others.length === 0)
      return [
        open,
        {
          passed: ' laufen, und alle würden durchkommen.',
          NotApproved: ' laufen, und alle würden scheitern.',
          Tied: ' laufen, und alle stehen unentschieden.',
          NoQuorum: ' laufen, aber bisher haben zu wenige abgestimmt.',
          unknown: ' laufen.',
        }[only.prospect],
      ];
    const told = prospects.map(
      ({ prospect, n }) =>
        `${spelled(n)} ${
          {
            passed: count(n, 'würde durchkommen', 'würden durchkommen'),
            NotApproved: count(n, 'würde scheitern', 'würden scheitern'),
            Tied: count(n, 'steht unentschieden', 'stehen unentschieden'),
            NoQuorum: count(n, 'hat bisher zu wenige Stimmen', 'haben bisher zu wenige Stimmen'),
            unknown: count(n, 'verrät vor dem Schluss nichts', 'verraten vor dem Schluss nichts'),
          }[prospect]
        }`,
    );
    return [open, ` laufen. ${first(list(told))}.`];
  },
  endsIfItFails: (it, title, left) => ['Scheitert sie, ', it(`endet „${title}“ in ${within(left)}`, 'strong'), '.'],
  endsUnlessRatified: (it, title, left) => [
    it(`„${title}“ endet in ${within(left)}`, 'strong'),
    ', wenn keine Abstimmung es bestätigt.',
  ],
  witnesses: (report, missing, facility) => [
    `Damit die `,
    report('Sabotage'),
    ` bei ${facility} bestätigt ist, `,
    count(missing, 'fehlt noch ', 'fehlen noch '),
    strong(`${spelled(missing, 'eine Zeugenaussage')}${missing === 1 ? '' : ' Zeugenaussagen'}`),
    '.',
  ],
  reports: (reports, n) => [
    reports(`${first(spelled(n))} Meldungen von Sabotage`, 'strong'),
    ' warten auf Zeugenaussagen.',
  ],
  refused: (refusals, n, times, since) => [
    since === 'emergency' ? 'Seitdem haben Auswärtige ' : 'In den letzten sieben Tagen haben Auswärtige ',
    refusals(n === 1 ? 'einmal' : `${times}-mal`, 'strong'),
    ' nach Material gefragt, das hier bleibt, und nichts davon bekommen.',
  ],
  nothing: 'Gerade wird über nichts abgestimmt.',
};

const waits: Words['today']['waits'] = {
  charter: { title: (name) => `Die Satzung von ${name}`, act: 'Lesen und annehmen' },
  ballots: { act: 'Lesen und abstimmen' },
  offers: {
    title: (lot, from, to) => `${first(lot)} von ${from}${to === undefined ? '' : `, für ${to}`}`,
    act: 'Annehmen oder ablehnen',
  },
  disputes: { title: (title) => `Der Streit um „${title}“`, act: 'Den Fall lesen' },
  keys: { title: (title) => `Ihr Schlüssel für „${title}“`, act: 'Sehen, was zu tun ist' },
  suspensions: {
    title: (name, isMoved) =>
      isMoved ? `Soll die Mitgliedschaft von ${name} ausgesetzt werden?` : `${name} wehrt sich gegen die Aussetzung`,
    act: 'Lesen und entscheiden',
  },
  sabotage: {
    title: (facility, missing) =>
      `Sabotage bei ${facility}: ${count(missing, 'eine Zeugenaussage fehlt', `${spelled(missing)} Zeugenaussagen fehlen`)} noch`,
    act: 'Haben Sie etwas gesehen?',
  },
  requests: { title: (party, lot) => `${party} fragt nach: ${lot}`, act: 'Antworten' },
  overdue: { title: (lot, holder) => `${first(lot)} sollte nicht mehr bei ${holder} sein`, act: 'Den Posten ansehen' },
  reports: {
    title: (party) => (party === undefined ? 'Ihr Bericht ist fällig' : `Ein Bericht von ${party} ist fällig`),
    act: 'Sehen, was fällig ist',
  },
  amendments: { title: (title) => `Eine Änderung an Ihrem Antrag „${title}“`, act: 'Lesen und antworten' },
  rebases: { title: (title) => `„${title}“ braucht einen neuen Text`, act: 'Neu schreiben' },
  ownFreezes: { title: (title) => `Ihr Antrag „${title}“ wartet auf die Abstimmung`, act: 'Ansehen' },
  applications: { title: (name) => `${name} möchte beitreten`, act: 'Entscheiden' },
  proposals: { title: (title) => `„${title}“ wartet auf die Zulassung`, act: 'Lesen und zulassen' },
  freezes: { title: (title) => `„${title}“ ist bereit für die Abstimmung`, act: 'Zur Abstimmung bringen' },
  claims: { title: (name) => `${name} möchte mit abstimmen`, act: 'Entscheiden' },
  objections: { title: 'Ein Einspruch gegen ein Stimmregister', act: 'Entscheiden' },
  appeals: { title: 'Jemand wehrt sich dagegen, dass ein Kommentar verborgen ist', act: 'Entscheiden' },
  stations: { title: (name) => `Ein Wahllokal: ${name}`, act: 'Bestätigen' },
  relinkings: { title: (name) => `${name} bittet um Zugang`, act: 'Erkennen Sie die Person?' },
  strikings: { title: (name) => `Ist ${name} nicht mehr da?`, act: 'Bestätigen' },
  imports: {
    title: (n) => (n === 0 ? 'Ein Register mit Änderungen' : `Ein Register mit ${n} ${count(n, 'Person', 'Personen')}`),
    act: 'Prüfen',
  },
  sessions: { title: (title, place) => `${title}, ${place}`, act: 'Tagesordnung ansehen' },
  delegations: {
    title: (name) => `Niemand stimmt mehr für Sie ab: ${name} ist nicht mehr dabei`,
    act: 'Jemand anderen wählen',
  },
  sunsets: { title: (title) => `„${title}“ endet, wenn keine Abstimmung es erneuert`, act: 'Lesen' },
  orphans: { title: (title) => `Um „${title}“ kümmert sich niemand mehr`, act: 'Übernehmen' },
};

const greetings: Words['today']['greetings'] = {
  votes: (name, n) => [
    `${name}, `,
    strong(`${spelled(n)} ${count(n, 'Abstimmung', 'Abstimmungen')}`),
    ` ${count(n, 'wartet', 'warten')} auf Sie.`,
  ],
  things: (name, n) => [
    `${name}, `,
    strong(count(n, 'eine Sache', `${spelled(n)} Dinge`)),
    ` ${count(n, 'wartet', 'warten')} auf Sie.`,
  ],
};

const runsOut: Words['today']['runsOut'] = {
  'vote-opens': (it, title) => ['Die Abstimmung beginnt: ', it(`„${title}“`)],
  'vote-closes': (it, title) => ['Die Abstimmung endet: ', it(`„${title}“`)],
  'canvass-ends': (it, title) => ['Die Stimmzettel sind gezählt: ', it(`„${title}“`)],
  'unsealing-ends': (it, title) => ['Die versiegelten Stimmen werden geöffnet: ', it(`„${title}“`)],
  'contest-ends': (it, title) => ['Die Frist zum Anfechten endet: ', it(`„${title}“`)],
  'veto-ends': (it, title) => ['Die Frist für ein Veto endet: ', it(`„${title}“`)],
  'timelock-ends': (it, title) => [it(`„${title}“`), ' tritt in Kraft'],
  'protocol-ends': (it, title) => [it(`„${title}“`), ' endet, wenn keine Abstimmung es erneuert'],
  'barrier-ends': (it, title) => ['Die Sperre fällt: ', it(`„${title}“`)],
  'rally-ends': (it, title) => ['Der Aufruf endet: ', it(`„${title}“`)],
  'offer-lapses': (it, title) => [it(`Das Angebot an Sie (${title})`), ' verfällt'],
  unratified: (it, title) => [it(`„${title}“`), ' endet, wenn keine Abstimmung es bestätigt'],
};

export const today: Words['today'] = {
  title: 'Heute',
  sabotage: 'Sabotage',
  situation,
  waits,
  greetings,
  ended: 'Es ist von selbst ausgelaufen.',
  runsOut,
  until: (when, left) => `Bis ${when}: ${left}`,
  begun: 'Hat begonnen',
  begins: (when) => `Beginnt ${when}`,
  also: 'Außerdem für Sie',
  more: (n) => `${n} weitere`,
  proposedBy: (name) => `Vorgeschlagen von ${name}`,
  closes: (when) => `Bis ${when}`,
  otherVotes: 'Weitere Abstimmungen',
  guide: {
    title: 'Nächste Schritte',
    done: '(erledigt)',
    underWay: 'Beantragt: zum Stand',
    needs: { keeper: 'Das machen die Lagerhalter.', steward: 'Das macht die Verwaltung.' },
    steps: {
      rule: {
        title: 'Entscheiden, was hier bleibt',
        about: 'Stimmen Sie über Ihre erste Regel ab, etwa „Kupfer bleibt hier“. Sie gilt dann bei jedem Verkauf.',
        act: 'Regel beantragen',
      },
      keeper: {
        title: 'Lagerhalter wählen',
        about: 'Lagerhalter wiegen Material und geben es weiter. Noch gibt es keine.',
        act: 'Jemanden vorschlagen',
      },
      load: {
        title: 'Die erste Ladung annehmen',
        about: 'Wiegen Sie sie, und sagen Sie, was es ist und woher es kommt.',
        act: 'Ladung annehmen',
      },
      handover: {
        title: 'Material verkaufen oder übergeben',
        about: 'Öffnen Sie einen Posten, um ihn zu verkaufen. Käufer brauchen kein Konto.',
        act: 'Zum Material',
      },
      invite: {
        title: 'Alle übrigen einladen',
        about: 'Schicken Sie einen Link, oder drucken Sie einen Aushang mit Code.',
        act: 'Personen einladen',
      },
    },
  },
  notVoted: '(Ihre Stimme fehlt noch)',
  allProtocols: 'Alle Protokolle',
  noVotes: 'Gerade läuft keine Abstimmung',
  noVotesYet: 'Hier steht, worüber abgestimmt wird, und wie es steht. Jedes Mitglied kann etwas vorschlagen.',
  clocks: 'Was als Nächstes endet',
  backup: {
    recent: (when) => `Letzte vollständige Sicherung: ${when}.`,
    old: (days) => `Die letzte vollständige Sicherung ist ${days} Tage alt`,
    none: 'Bisher ist keine vollständige Sicherung verzeichnet',
    ask: 'Fällt der Server aus, geht alles verloren, was nicht gesichert ist. Wer ihn betreibt, sollte jede Nacht diesen Befehl laufen lassen:',
    command: 'biolithic backup --all ORDNER',
  },
  noClocks: 'Gerade läuft nichts ab. Hier stehen Abstimmungen, Protokolle und Angebote, die von selbst enden.',
  news: (since) => (since === undefined ? 'Diese Woche entschieden' : `Neu seit dem ${since}`),
  noNews: 'Noch ist nichts entschieden. Hier steht, worüber abgestimmt wurde, mit dem Ergebnis.',
  whatItIs: (name) => [strong(name), ' gewinnt Material aus Abfall zurück und stimmt darüber ab, was damit geschieht.'],
  inForce: 'Was gilt',
  nothingInForce: 'Kein Protokoll ist in Kraft. Hier steht, was die Mitglieder beschlossen haben.',
  since: (day) => `Seit dem ${day}`,
  upForVote: 'Worüber abgestimmt wird',
  join: 'Beitreten',
  howToJoin:
    'Mitglieder laden neue Menschen ein, mit einem Link oder einem Code zum Scannen. Fragen Sie jemanden, den Sie hier kennen.',
  applied: 'Sie haben sich beworben',
  appliedNext:
    'Jemand aus der Verwaltung nimmt Sie auf. Dann sehen Sie, was Mitglieder sehen, und stimmen über alles Neue mit ab.',
  nothingWaits: (parties) => ['Auf ', strong(parties), ' wartet nichts.'],
  asked: (parties) => `Wonach ${parties} gefragt hat`,
  notAsked: 'Bisher keine Anfragen.',
  answers: {
    open: (holder) => `Wartet auf Antwort von ${holder}`,
    offered: (holder) => `Angeboten von ${holder}`,
    met: () => 'Übergeben',
    declined: (holder) => `Abgelehnt von ${holder}`,
    withdrawn: () => 'Zurückgezogen',
    lapsed: () => 'Verfallen',
  },
  refusedBy: (rule) => `Durch „${rule}“`,
  refusedYou: 'Was abgewiesen wurde, und warum',
  nothingRefused: 'Keine Anfrage wurde abgewiesen.',
  allRefusals: 'Alle abgewiesenen Anfragen',
  notYet: 'Hier gibt es noch keine Gemeinschaft',
  notYetNext: 'Jemand gründet sie und lädt zwei andere ein. Sie beginnt, wenn alle drei ihrer Satzung zustimmen.',
  notYetThen: 'Hier gab es noch keine Gemeinschaft.',
  found: 'Eine Gemeinschaft gründen',
  lately: 'So gingen die letzten Abstimmungen aus',
  allDecisions: 'Alle Beschlüsse',
  gate: 'Am Tor abgewiesen',
  gateTold: (n, requests) =>
    n === 1
      ? 'Jeder Stein ist eine Anfrage, die ein Protokoll abgewiesen hat.'
      : `Jeder Stein steht für ${requests} Anfragen, die ein Protokoll abgewiesen hat.`,
  noneRefused: 'In den letzten sieben Tagen wurde niemand abgewiesen.',
  who: 'Wer gefragt hat',
  inAll: 'Zusammen',
  times: (n, number, day) => `${number} ${count(n, 'Anfrage', 'Anfragen')}, ${day}`,
  stock: (mass) => `Woher ${mass} kamen, und wer sie hat`,
  outside: (mass) => `${mass} sind bei Auswärtigen.`,
  allHere: 'Nichts davon ist bei Auswärtigen.',
  noStock: 'Noch ist kein Material da',
  noStockYet: 'Sobald Material angenommen ist, steht hier, woher es kam und wer es hat.',
  asTable: 'Als Tabelle',
  unweighed: (list) => `Nicht gewogen: ${list}.`,
  drawn: 'Ein Strom von Quellen über Materialien zu denen, die sie haben. Die Tabelle darunter sagt dasselbe.',
  members: 'Mitglieder',
  outsiders: 'Auswärtige',
  others: 'Andere',
  otherSources: 'Andere Quellen',
  material: 'Material',
  source: 'Woher es kam',
  holder: 'Wer es hat',
  mass: 'Masse',
};

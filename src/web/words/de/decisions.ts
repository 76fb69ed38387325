// Proposals, votes, protocols.
import type { Words } from '../en/index.ts';
import { count, first, spelled } from './grammar.ts';
import { moderation } from './comments.ts';
import { proposal } from './proposal.ts';
import { writing } from './writing.ts';

export { clauses } from './clauses.ts';

export const roll: Words['roll'] = {
  yes: 'Ja',
  no: 'Nein',
  abstain: 'Enthaltung',
  notVoted: 'Nicht abgestimmt',
  voted: 'Abgestimmt',
  quorum: (votes) => `Quorum, ${votes}`,
  carried: (n, votes) => `${votes} davon ${count(n, 'wurde', 'wurden')} in Vertretung abgegeben.`,
  told: (all, yes, no, abstain, left) =>
    `Von ${all} Stimmberechtigten: ${yes} Ja, ${no} Nein, ${abstain} Enthaltungen, ${left} haben nicht abgestimmt.`,
  needs: (votes) => `Ab ${votes} Ja- und Nein-Stimmen gilt die Abstimmung.`,
  secret: 'Wie es steht, erfahren alle erst am Schluss.',
  turnout: (voted, all) => `${voted} von ${all} Stimmberechtigten haben abgestimmt.`,
};

export const turning: Words['turning'] = {
  settled: 'Es wird angenommen, solange niemand seine Stimme ändert.',
  passes: (n, votes) =>
    `Nach jetzigem Stand wird es angenommen. ${votes} weitere Nein-${count(n, 'Stimme würde', 'Stimmen würden')} das drehen.`,
  fails: (n, votes) =>
    `Nach jetzigem Stand wird es abgelehnt. Mit ${votes} weiteren Ja-${count(n, 'Stimme', 'Stimmen')} käme es durch.`,
  tooFew: (n, votes) =>
    `Bisher haben zu wenige abgestimmt. Mit ${votes} weiteren Ja-${count(n, 'Stimme', 'Stimmen')} wird es angenommen.`,
  lost: 'Es kann nicht mehr angenommen werden, wer auch immer noch abstimmt. Nur wer seine Stimme ändert, kann das noch drehen.',
};

/** Parts that have a name. */
const SHARES: Readonly<Record<string, string>> = {
  '1/2': 'die Hälfte',
  '2/3': 'zwei Drittel',
  '3/4': 'drei Viertel',
  '3/5': 'drei Fünftel',
};

export const decisions: Words['decisions'] = {
  ...writing,
  ...proposal,
  moderation,
  title: 'Beschlüsse',
  headline: (open, talked) =>
    [
      `${first(spelled(open))}${open === 0 ? 'e' : ''} ${open < 2 ? 'Abstimmung läuft' : 'Abstimmungen laufen'}.`,
      talked === 0
        ? ''
        : talked === 1
          ? 'Über einen Text wird gesprochen.'
          : `Über ${spelled(talked)} Texte wird gesprochen.`,
    ].filter((one) => one !== ''),
  propose: 'Antrag stellen',
  amendments: {
    title: 'Änderungsvorschläge',
    by: (name, day) => `${name}, ${day}`,
    suggest: 'Eine Änderung vorschlagen',
    headline: (name) => [`${name} schlägt`, 'eine Änderung vor.'],
    open: (proposer) => `${proposer} hat noch nicht geantwortet.`,
    accepted: (proposer, day) => `${proposer} hat das am ${day} übernommen.`,
    rejected: (proposer, day, reason) =>
      `${proposer} hat das am ${day} abgelehnt${reason === null ? '.' : `: „${reason}“`}`,
    withdrawn: (day) => `Am ${day} zurückgenommen.`,
    lapsed: 'Überholt: Der Text ist inzwischen ein anderer, oder es wird nicht mehr darüber gesprochen.',
    yours: 'Ihre Antwort fehlt',
    accept: 'Übernehmen',
    acceptHint: 'Es wird zum Text Ihres Antrags. Andere Änderungsvorschläge sind dann überholt.',
    decline: 'Ablehnen',
    reason: 'Warum nicht?',
    reasonHint: 'Das können alle lesen.',
    takeBack: 'Zurücknehmen',
    changes: 'Was sich ändern würde',
    does: 'Was es bewirkt',
    more: 'Auch wie darüber abgestimmt wird, würde sich ändern.',
    lost: 'Fällt weg',
    gained: 'Neu',
    topic: 'Thema',
    privacy: { open: 'Offene Abstimmung', secret: 'Geheime Abstimmung', sealed: 'Versiegelte Abstimmung' },
  },
  delegating: {
    title: 'Wer für Sie abstimmt',
    headline: ['Wer', 'für Sie abstimmt'],
    link: 'Jemand anderen für sich abstimmen lassen',
    nobody: 'Niemand. Sie stimmen selbst ab.',
    membersOnly: 'Mitglieder können jemanden für sich abstimmen lassen. Melden Sie sich an, wenn Sie Mitglied sind.',
    off: 'Die Regeln der Gemeinschaft erlauben es nicht.',
    give: 'Jemanden für sich abstimmen lassen',
    search: 'Ein Mitglied finden',
    to: 'Wen?',
    choose: 'Mitglied wählen',
    about: 'Worüber?',
    onProposal: (title) => `Nur über „${title}“`,
    onAll: 'Über alles',
    onTopic: (topic) => `Über alles zum Thema ${topic}`,
    act: 'Für mich abstimmen lassen',
    note: 'Stimmen Sie selbst ab, zählt Ihre eigene Stimme. Sie können das jederzeit zurücknehmen.',
    takeBack: 'Zurücknehmen',
    takeBackFrom: (name, about) => `Zurücknehmen: ${name}, ${about}`,
  },
  sponsors: (names) => `Unterstützt von ${names}.`,
  sponsor: 'Unterstützen',
  sponsorHint: (needed) =>
    `Wenn ${spelled(needed, 'ein')} ${count(needed, 'Mitglied', 'Mitglieder')} ihn ${count(needed, 'unterstützt', 'unterstützen')}, braucht er die Verwaltung nicht.`,
  search: 'Einen Antrag finden',
  find: 'Finden',
  all: 'Alle Anträge',
  found: (n, words) => (n === 0 ? `Nichts gefunden zu „${words}“.` : `Gefunden zu „${words}“`),
  open: 'Laufende Abstimmungen',
  talked: 'Im Gespräch',
  called: 'Angesetzte Abstimmungen',
  counting: 'In der Auszählung',
  drafts: 'Ihre Entwürfe',
  charter: 'Die Satzung',
  toAdmit: 'Warten auf die Verwaltung',
  waiting: 'Angenommen, noch nicht in Kraft',
  decided: 'Entschieden',
  none: 'Noch kein Antrag. Jedes Mitglied kann einen stellen.',
  inForce: 'Was gilt',
  more: 'Ältere',
  by: (name) => `Vorgeschlagen von ${name}`,
  until: (when) => `Offen bis ${when}`,
  yourVoteMissing: 'Ihre Stimme fehlt',
  voted: 'Sie haben abgestimmt',
  state: {
    draft: 'Entwurf',
    submitted: 'Wartet auf die Verwaltung',
    inadmissible: 'Nicht zugelassen',
    deliberation: 'Im Gespräch',
    frozen: 'Abstimmung angesetzt',
    voting: 'Abstimmung läuft',
    'polls-closed': 'Wird ausgezählt',
    canvass: 'Wird ausgezählt',
    'voting-closed': 'Wird ausgezählt',
    unsealing: 'Stimmzettel werden geöffnet',
    passed: 'Angenommen',
    failed: 'Abgelehnt',
    contestable: 'Angenommen, noch anfechtbar',
    timelocked: 'Angenommen, in der Wartezeit',
    vetoed: 'Von Wächtern gestoppt',
    'override-voting': 'Abstimmung über ein Veto',
    'needs-rebase': 'Braucht einen neuen Text',
    enacted: 'Angenommen und ausgeführt',
    'enactment-failed': 'Angenommen, aber nicht ausführbar',
    'veto-upheld': 'Endgültig gestoppt',
    annulled: 'Aufgehoben',
    expired: 'Abgelaufen',
    superseded: 'Überholt',
    lapsed: 'Verfallen',
    withdrawn: 'Zurückgezogen',
  },
  outcome: {
    passed: 'Angenommen.',
    NoQuorum: 'Es haben zu wenige abgestimmt.',
    NotApproved: 'Abgelehnt.',
    Tied: 'Stimmengleichheit: Es ändert sich nichts.',
    Unopened: 'Die Stimmzettel konnten nicht geöffnet werden.',
  },
  elected: {
    ranked: (title) => `„${title}“ wurde gewählt: Es ist mehr Menschen lieber als jede andere Möglichkeit.`,
    approval: (title) => `„${title}“ wurde gewählt: Damit können die meisten leben.`,
  },
  order: (titles) => `Von der ersten bis zur letzten: ${titles}`,
  approved: (titles) => `Sie haben Ja gesagt zu: ${titles}`,
  approvedNone: 'Sie haben zu allem Nein gesagt.',
  marked: (n) => `${n} Menschen haben gesagt, was sie davon halten.`,
  counted: (yes, no, abstain) => `${yes} Ja, ${no} Nein, ${abstain} enthalten`,
  back: 'Zu allen Beschlüssen',

  yourVote: 'Ihre Stimme',
  change: 'Ihre Stimme ändern',
  choice: { yes: 'Ja', no: 'Nein', abstain: 'Enthaltung' },
  seen: {
    open: (until) => `Mitglieder können sehen, wie Sie stimmen. Ändern können Sie es bis ${until}.`,
    secret: (until) => `Niemand kann sehen, wie Sie stimmen. Ändern können Sie es bis ${until}.`,
    sealed: (until) =>
      `Vor dem Ende kann niemand sehen, wie jemand gestimmt hat. Ändern können Sie Ihre Stimme bis ${until}.`,
  },
  signInToVote: 'Anmelden und abstimmen',
  cast: 'Abstimmen',
  approveHint: 'Kreuzen Sie alles an, womit Sie leben könnten. Wenn Sie nichts ankreuzen, sagen Sie zu allem Nein.',
  rankHint: '1 ist, was Ihnen am liebsten ist. Zwei können dieselbe Zahl haben, und was keine hat, kommt zuletzt.',
  statusQuo: 'Alles bleibt, wie es ist',
  needsScript:
    'Dieser Stimmzettel wird in Ihrem Browser verschlüsselt, bevor er abgeschickt wird. Dafür braucht es Skripte, HTTPS und einen Browser aus den letzten zwei Jahren. Sonst geht es mit der Befehlszeile: biolithic ballot.',
  whyNot: {
    'no-member': 'Hierüber stimmen Mitglieder ab.',
    'too-late-a-member':
      'Sie sind beigetreten, als diese Abstimmung schon angesetzt war. Bei allem, was danach kommt, stimmen Sie mit.',
    'struck-off': 'Nach einem Einspruch stehen Sie bei dieser Abstimmung nicht im Wählerverzeichnis.',
    'no-vote-yet': '',
    'on-paper': 'Sie haben auf Papier abgestimmt.',
    'not-present': 'Hierüber stimmt nur ab, wer anwesend ist.',
    provisional: 'Ihre Stimme wird zurückgestellt, bis entschieden ist, ob Sie abstimmen dürfen.',
    'claim-rejected': 'Ihre Stimme zählte nicht: Sie standen nicht im Wählerverzeichnis.',
    'claim-undecided': 'Ihre Stimme zählte nicht: Niemand hat rechtzeitig über Ihr Stimmrecht entschieden.',
    counts: '',
    spoiled: 'Ihr Stimmzettel war nicht lesbar.',
    'no-ballot': '',
  },

  stands: 'Wie es steht',
  sealedSoFar: (n) => `${n} haben abgestimmt. Wie, wird am Ende ausgezählt.`,
  manyDelegate: (n) =>
    `Selbst abgestimmt haben bisher ${n}. So viele lassen andere für sich abstimmen, dass der Rest erst am Ende ausgezählt wird.`,
  markedNew: (title) => `Die markierten Wörter sind neu. Der Rest ist „${title}“ und gilt schon.`,
  ifPasses: 'Wird das angenommen,',
  nobodyGets: (materials) => `bekommt niemand von außen etwas davon: ${materials}.`,
  nothingElse: 'Das ist nur eine Erklärung. Es wird nichts durchgesetzt.',
  next: 'Ablauf',
  marks: { proposed: 'Vorgeschlagen', opened: 'Abstimmung begann', closed: 'Abstimmung endete' },
  comments: 'Kommentare',
  noComments: 'Noch hat niemand etwas gesagt.',
  comment: 'Ihr Kommentar',
  send: 'Kommentieren',
  answer: 'Antworten',
  hidden: 'Dieser Kommentar wurde verborgen.',
  withdrawn: 'Dieser Kommentar wurde zurückgezogen.',
  moreComments: 'Weitere Kommentare',
  admit: 'Zulassen',
  admitHint:
    'Sie haben diesen Text gelesen. Für die Verwaltung sagen Sie damit, dass man darüber sprechen und abstimmen kann, nicht, ob er gut ist.',
  freeze: 'Zur Abstimmung bringen',
  unanswered: 'Ein Änderungsvorschlag ist noch nicht beantwortet.',
  submit: 'Einreichen',
  later: 'Noch nicht',
  revise: 'Text ändern',
  withdraw: 'Zurückziehen',

  receipt: {
    title: 'Ihre Stimme zählt',
    youSaid: (choice) => `Sie haben so gestimmt: ${choice}.`,
    secret: 'Niemand sonst kann sehen, wie Sie gestimmt haben.',
    ballotOn: (title) => `Eine Stimme zu „${title}“`,
    cast: 'Abgegeben',
    entry: 'Eintrag',
    proof: 'Nachweis',
    entryOf: (n) => `${n} des Protokolls`,
    save: 'Quittung speichern',
    proves: 'Sie beweist, dass Sie abgestimmt haben, verrät aber nicht, wie.',
    change: (until) => `Ändern können Sie Ihre Stimme bis ${until}.`,
    changeLink: 'Stimme ändern',
    next: 'Wie es weitergeht',
    none: 'Hier gibt es keine Stimme von Ihnen.',
    check: {
      title: 'Eine Quittung prüfen',
      headline: ['Ist diese', 'Quittung echt?'],
      paste: 'Quittung einfügen',
      pasteHint: 'Ganz, von der ersten Klammer bis zur letzten.',
      choose: 'Oder die gespeicherte Datei wählen',
      act: 'Prüfen',
      holds: ['Diese Quittung', 'ist echt.'],
      isChanged: ['Das Protokoll', 'wurde verändert.'],
      notOurs: ['Das ist', 'keine Quittung von uns.'],
      unsure: ['Wir können nicht sagen,', 'ob diese Quittung von uns ist.'],
      unreadable: ['Das ist', 'keine Quittung.'],
      tryAgain: 'Vielleicht fehlt etwas. Kopieren Sie noch einmal alles, oder wählen Sie die Datei.',
      signature: 'Unterschrift',
      ours: 'Unsere Gemeinschaft hat sie unterschrieben.',
      'not-valid': 'Die Unterschrift passt nicht. Jemand hat die Quittung verändert oder erfunden.',
      'with-another-key':
        'Sie ist mit einem anderen Schlüssel unterschrieben, als wir ihn heute haben. Vergleichen Sie sie mit der Quittung von jemand anderem aus dieser Zeit: Sind die Schlüssel gleich, war sie von uns.',
      foreign: 'Sie ist nicht mit unserem Schlüssel unterschrieben, und unser Protokoll passt nicht dazu.',
      elsewhere: 'Es geht um das Protokoll einer anderen Gemeinschaft.',
      log: 'Eintrag',
      inLog: (n, at) => `Eintrag ${n} vom ${at} steht so im Protokoll, wie er war, und alles davor auch.`,
      notInLog: (n) =>
        `Bis zum Eintrag ${n} ist das Protokoll nicht mehr, was es war, als diese Quittung ausgestellt wurde. Sagen Sie das der Prüfung, und behalten Sie die Quittung.`,
      nobody: 'Wie jemand gestimmt hat, sagt eine Quittung nicht, und diese Seite auch nicht.',
    },
  },

  count: {
    title: 'Die Auszählung prüfen',
    right: ['Wir haben noch einmal gezählt:', 'Es stimmt.'],
    wrong: ['Wir haben noch einmal gezählt:', 'Das Ergebnis weicht vom verkündeten ab.'],
    told: ['So wurde', 'ausgezählt.'],
    how: 'Gerade eben, allein aus dem Protokoll: aus jedem Stimmzettel, wie er abgegeben wurde.',
    notYet: ['Ausgezählt wird,', 'wenn die Abstimmung endet.'],
    membersOnly: 'Mitglieder können hier noch einmal zählen lassen.',
    steps: 'Schritt für Schritt',
    roll: 'Wer abstimmen konnte',
    cast: 'Was abgegeben wurde',
    takes: 'Was es braucht',
    result: 'Was dabei herauskam',
    figures: 'Die Zahlen',
    what: 'Stimmen',
    announced: 'Verkündet',
    again: 'Jetzt',
    members: 'Stimmberechtigt',
    marked: 'Haben gewählt',
    onRoll: (n) => `${n} Mitglieder standen im Wählerverzeichnis, als die Abstimmung angesetzt wurde.`,
    hands: (present, tellers) =>
      `Abgestimmt wurde per Handzeichen, bei ${present} anwesenden Mitgliedern. Gezählt haben ${tellers}.`,
    closedEarly: 'Die Verwaltung hat die Abstimmung vorzeitig beendet, weil alle abgestimmt hatten.',
    extended: {
      LateSwing: 'Die Abstimmung blieb länger offen, weil sich das Ergebnis kurz vor dem Ende wendete.',
      Outage: 'Die Abstimmung blieb länger offen, weil man eine Zeit lang nicht abstimmen konnte.',
      Both: 'Die Abstimmung blieb zweimal länger offen: Man konnte eine Zeit lang nicht abstimmen, und das Ergebnis wendete sich kurz vor dem Ende.',
    },
    votes: (n, shown) =>
      n === 0 ? 'Niemand hat abgestimmt.' : `${shown} ${count(n, 'Stimme zählt', 'Stimmen zählen')}.`,
    carried: (n, shown) =>
      `${shown} davon ${count(n, 'gab eine Vertretung', 'gaben Vertretungen')} für Mitglieder ab, die nicht selbst abgestimmt haben.`,
    paper: (papers, marked, invalid) =>
      `${papers} davon stehen auf Papier. So haben ${marked} Personen abgestimmt; ungültig waren ${invalid} Stimmzettel.`,
    provisional: (claimed, upheld) =>
      `${claimed} Personen sagten, dass sie im Wählerverzeichnis fehlten. ${upheld} davon hatten recht, und ihre Stimmen zählen.`,
    spoiled: (n, shown) =>
      `${shown} weitere ${count(n, 'war', 'waren')} nicht lesbar und ${count(n, 'zählt', 'zählen')} nicht.`,
    unopened: (n) => `${n} versiegelte Stimmzettel wurden nicht rechtzeitig geöffnet. Niemand weiß, was darauf steht.`,
    share: (n, d) => SHARES[`${n}/${d}`] ?? `${n}/${d}`,
    quorum: (least, n, isPlain) =>
      isPlain
        ? `Mindestens ${least} mussten mit Ja oder Nein stimmen: Es waren ${n}.`
        : `Mindestens ${least} mussten unter den Möglichkeiten wählen: Es waren ${n}.`,
    turnout: (least, n) => `Mindestens ${least} mussten überhaupt abstimmen: Es waren ${n}.`,
    threshold: (share, isStrict, yes, of) =>
      `${isStrict ? 'Mehr als' : 'Mindestens'} ${share} davon musste mit Ja stimmen: Es waren ${yes} von ${of}.`,
    each: (share, isStrict) =>
      `Gewählt werden kann nur, was ${isStrict ? 'mehr als' : 'mindestens'} ${share} lieber ist, als dass alles bleibt, wie es ist.`,
    floor: (least, yes) =>
      yes === undefined
        ? `Mindestens ${least} Mitglieder müssen dafür sein.`
        : `Mindestens ${least} Mitglieder mussten mit Ja stimmen: Es waren ${yes}.`,
    pairs: 'Paarweise',
    pairsHow: 'Wie viele das eine über das andere stellen.',
    firstOnes: (n) => `Gezeigt sind nur die ersten ${n}.`,
    circle:
      'Die Paarvergleiche ergeben keine eindeutige Reihenfolge. Deshalb entscheiden die stärksten Mehrheiten (Schulze-Methode).',
    leftOut: (n) =>
      `${n} ${count(n, 'Stimmzettel wurde', 'Stimmzettel wurden')} als unlesbar ausgelassen, obwohl ${count(n, 'er', 'sie')} lesbar ${count(n, 'ist', 'sind')}.`,
    elsewhere: 'Selbst nachzählen',
    elsewhereHow: 'Wer eine Kopie des Protokolls hat, kann ohne uns zählen und findet dieselben Fingerabdrücke:',
    ballots: 'Alle Stimmzettel',
    certificate: 'Was verkündet wurde',
  },
};

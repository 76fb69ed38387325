// Disputing a vote.
import type { Words } from '../en/index.ts';

export const disputes: Words['disputes'] = {
  title: 'Anfechtungen',
  question: 'Ist bei dieser Abstimmung etwas schiefgelaufen?',
  about: (title) => `Anfechtung zu „${title}“`,
  yours: 'Meine Anfechtung ansehen',
  whoCan:
    'Wer stimmberechtigt war, den Antrag gestellt hat oder von ihm betroffen ist, kann sich anmelden und die Abstimmung anfechten.',
  needsLongVote: (time) =>
    `Ein knappes Ergebnis wartet nur dann auf Anfechtungen, wenn die Abstimmung mindestens ${time} dauert.`,
  closed: {
    noTime:
      'Diese Abstimmung kann nicht angefochten werden, weil die Satzung bei ihrer Ansetzung keine Frist dafür vorsah.',
    notClose:
      'Diese Abstimmung kann nicht angefochten werden, weil das nur bei knappen Ergebnissen geht und dieses deutlich war.',
    over: 'Die Frist, diese Abstimmung anzufechten, ist abgelaufen.',
    rule: 'Die Regel lesen',
  },
  voided: 'Die Abstimmung wurde aufgehoben. Diese Auszählung gilt daher nicht mehr.',
  bench: {
    arbiter: 'Über eine Anfechtung entscheiden Schiedsleute.',
    steward: 'Es steht keine Schiedsperson zur Verfügung, daher entscheidet die Verwaltung über eine Anfechtung.',
    among: (names) =>
      `Gelost wird unter: ${names}. Niemand entscheidet über die eigene Anfechtung, den eigenen Antrag oder einen Antrag zur eigenen Person. Wer die Abstimmung nur angesetzt oder beendet hat, darf entscheiden.`,
    nobody:
      'Über Ihre Anfechtung könnte niemand entscheiden: Alle Schiedsleute und die ganze Verwaltung sind beteiligt.',
    instead:
      'Sie würde sofort geschlossen, und das Ergebnis bliebe bestehen. Sie können neu abstimmen oder vor der Anfechtung eine Schiedsperson wählen lassen.',
    elect: 'Eine Schiedsperson vorschlagen',
  },
  margin: (n, shown) =>
    n === 1 ? 'Eine Stimme hätte den Ausgang ändern können.' : `Erst ${shown} Stimmen könnten den Ausgang ändern.`,
  joining: (name) =>
    `Sie schließen sich der Anfechtung von ${name} an. Bleiben Grund und Forderung gleich, entscheiden dieselben Schiedsleute.`,
  open: {
    title: 'Diese Abstimmung anfechten',
    fields: {
      irregularity: {
        label: 'Was ist schiefgelaufen?',
        options: {
          miscount: 'Die Stimmen wurden falsch gezählt',
          roll: 'Die Liste der Stimmberechtigten war falsch',
          'ballot-refused': 'Jemand wurde am Abstimmen gehindert',
          procedure: 'Das Verfahren wurde nicht eingehalten',
          'undue-influence': 'Abstimmende wurden unter Druck gesetzt oder bestochen',
        },
      },
      reasons: { label: 'Was ist geschehen?', hint: 'Alle Mitglieder können das lesen, mit Ihrem Namen.' },
      affected: {
        label: 'Wie viele Stimmen waren betroffen?',
        hint: 'Nennen Sie die Zahl, bei der Sie sicher sind. Ungültig wird eine Abstimmung nur, wenn so viele Stimmen den Ausgang hätten ändern können.',
      },
      remedy: {
        label: 'Was fordern Sie?',
        options: { recount: 'Nachzählen', annul: 'Die Abstimmung für ungültig erklären' },
      },
    },
    consequence:
      'Sie können eine Abstimmung nur einmal anfechten und das nicht zurücknehmen. Hat eine offene Anfechtung denselben Grund und dieselbe Forderung, wird Ihre mit ihr verbunden.',
    submit: 'Anfechtung absenden',
  },
  correct: {
    title: 'Meine Beschwerde berichtigen',
    consequence: 'Das ersetzt Ihre bisherigen Angaben. Berichtigen können Sie, bis sich eine Schiedsperson äußert.',
    submit: 'Berichtigung speichern',
  },
  stage: {
    open: {
      name: 'Wartet auf die Entscheidung',
      heading: 'Diese Abstimmung ist angefochten',
      next: 'Ohne Entscheidung bleibt das Ergebnis bestehen.',
    },
    upheld: { name: 'Stattgegeben', heading: 'Der Anfechtung wurde stattgegeben' },
    rejected: {
      name: 'Abgewiesen',
      heading: 'Die Anfechtung wurde abgewiesen',
      next: 'Sie ändert nichts am Ergebnis.',
    },
    lapsed: {
      name: 'Nicht rechtzeitig entschieden',
      heading: 'Die Schiedsleute haben nicht rechtzeitig entschieden',
      next: 'Die Anfechtung ist geschlossen und ändert nichts am Ergebnis.',
    },
    unheard: {
      name: 'Niemand konnte entscheiden',
      heading: 'Über diese Anfechtung konnte niemand entscheiden',
      next: 'Alle Schiedsleute und die ganze Verwaltung waren beteiligt. Die Anfechtung ist geschlossen und ändert nichts am Ergebnis.',
    },
    overtaken: {
      name: 'Erledigt',
      heading: 'Diese Anfechtung hat sich erledigt',
      next: 'Die Abstimmung wurde bereits für ungültig erklärt oder wiederholt.',
    },
  },
  remedied: {
    annulled: 'Die Abstimmung ist ungültig.',
    recounting: 'Die Stimmen werden gerade nachgezählt.',
    confirmed: 'Die Nachzählung ergab dieselben Zahlen. Das Ergebnis bleibt bestehen.',
    sameOutcome: 'Die Nachzählung ergab andere Zahlen, aber denselben Ausgang. Das Ergebnis bleibt bestehen.',
    overturned: 'Die Nachzählung ergab einen anderen Ausgang. Die Abstimmung ist daher ungültig.',
  },
  deadline: (until) => `Die Schiedsleute haben Zeit bis ${until}.`,
  waits: 'Solange die Anfechtung offen ist, tritt der Beschluss nicht in Kraft.',
  again: 'Über die Sache kann neu abgestimmt werden.',
  propose: 'Einen neuen Antrag schreiben',
  membersOnly: 'Nur Mitglieder können die Beschwerden anderer und die Voten der Schiedsleute lesen.',
  complaint: 'Die Beschwerde',
  asks: { recount: 'Gefordert wird eine Nachzählung.', annul: 'Die Abstimmung soll für ungültig erklärt werden.' },
  affected: (n, shown) => `Hält mindestens ${n === 1 ? 'eine Stimme' : `${shown} Stimmen`} für betroffen.`,
  erased: 'Dieser Text wurde gelöscht.',
  moreClaims: 'Weitere, die sich angeschlossen haben',
  join: 'Der Anfechtung anschließen',
  reply: 'In den Kommentaren antworten',
  replies: 'Die Kommentare lesen',
  count: 'Die Auszählung',
  earlierVote: (round) =>
    `Diese Anfechtung betrifft die ${round}. Abstimmung über den Antrag. Später wurde eine weitere angesetzt.`,
  agrees: 'Soeben nachgezählt: Die Stimmen entsprechen dem verkündeten Ergebnis.',
  differs: 'Soeben nachgezählt: Die Stimmen entsprechen nicht dem verkündeten Ergebnis.',
  arbiters: 'Die Schiedsleute',
  drawing: 'Sie werden gerade ausgelost.',
  drawn: {
    arbiter: (n, of) => `Ausgelost: ${n} von ${of}, die infrage kamen.`,
    steward: (n, of) =>
      `Es stand keine Schiedsperson zur Verfügung, daher springt die Verwaltung ein. Ausgelost: ${n} von ${of}, die infrage kamen.`,
  },
  finds: { upheld: 'gibt der Anfechtung statt.', rejected: 'weist die Anfechtung ab.' },
  noOpinionYet: 'hat sich noch nicht geäußert.',
  noOpinion: 'hat sich nicht geäußert.',
  opinion: {
    drawn: 'Sie wurden ausgelost, über diese Anfechtung zu entscheiden',
    title: 'Ihr Votum',
    change: 'Ihr Votum ändern',
    joinedSince:
      'Seit Ihrem Votum hat sich jemand angeschlossen. Lesen Sie die Beschwerde und bestätigen oder ändern Sie Ihr Votum.',
    finding: 'Wie entscheiden Sie?',
    uphold: { recount: 'Stattgeben: nachzählen', annul: 'Stattgeben: die Abstimmung für ungültig erklären' },
    reject: 'Abweisen',
    reasons: 'Ihre Begründung',
    hint: 'Alle Mitglieder können sie lesen.',
    consequence:
      'Sobald sich die Mehrheit der Schiedsleute einig ist, ist die Entscheidung endgültig und wird umgesetzt.',
    submit: 'Votum abgeben',
  },
};

// Sitzungen: ihre Liste, eine davon mit Tagesordnung, ihre Niederschrift, und wie man sie einberuft.
import type { Words } from '../en/index.ts';
import { count, first, spelled } from './grammar.ts';

export const sessions: Words['sessions'] = {
  acts: {
    PollsClosed: 'Eine Abstimmung vorzeitig beendet',
    MarkedPresent: 'Jemanden als anwesend eingetragen',
    MarkedAbsent: 'Die Anwesenheit berichtigt',
  },
  title: 'Sitzungen',
  back: 'Alle Sitzungen',
  headline: {
    running: ['Gerade', 'läuft eine Sitzung.'],
    next: (when) => ['Die nächste Sitzung ist', `${when}.`],
    none: ['Es ist', 'keine Sitzung einberufen.'],
  },
  ahead: 'Demnächst',
  over: 'Bisher',
  older: 'Ältere',
  callers: (names) =>
    names === ''
      ? 'Die Verwaltung beruft Sitzungen ein. Die Tagesordnung können hier alle lesen.'
      : `Einberufen können sie: ${names}. Die Tagesordnung können hier alle lesen.`,
  nextOne: (title, when, isOpen) => (isOpen ? `Gerade läuft: ${title}` : `Nächste Sitzung: ${title}, ${when}`),
  call: 'Eine Sitzung einberufen',
  kind: { ordinary: 'Sitzung', emergency: 'Notsitzung' },
  calledBy: (name, day) => `Einberufen von ${name}, ${day}`,
  state: {
    waits: 'Es ist so weit. Die Verwaltung muss sie noch eröffnen.',
    open: (since) => `Läuft seit ${since}`,
    closed: (when) => `Zu Ende seit ${when}`,
    'called-off': 'Abgesagt',
    'never-opened': 'Einberufen, aber nie eröffnet',
  },
  there: (n, shown) =>
    n === 0 ? 'Noch hat sich niemand eingetragen.' : `${shown} ${count(n, 'Person ist', 'Personen sind')} da.`,
  wereThere: (n, shown) =>
    n === 0 ? 'Niemand hat sich eingetragen.' : `${shown} ${count(n, 'Person war', 'Personen waren')} da.`,

  calendar: 'In den eigenen Kalender eintragen',
  agenda: 'Tagesordnung',
  seeAgenda: 'Zurück zur Sitzung',
  empty: 'Noch steht nichts auf der Tagesordnung.',
  unseen: 'Ein Antrag, der noch nicht öffentlich ist',
  changed: 'Der Text wurde seit der Einberufung geändert. Diese Sitzung kann darüber nicht entscheiden.',
  print: 'Drucken',
  source: (address, entry) => `${address}, Stand: Eintrag ${entry} des Protokolls`,

  checkIn: {
    title: 'Sind Sie da?',
    hint: 'Tragen Sie sich ein, damit die Niederschrift Sie mitzählt.',
    emergency: 'Tragen Sie sich ein: Nur wer da ist, kann abstimmen.',
    act: 'Ich bin da',
  },
  checkedIn: 'Sie sind als anwesend eingetragen.',
  checkOut: 'Ich gehe',
  open: {
    act: 'Sitzung eröffnen',
    hint: 'Sobald die Sitzung eröffnet ist, können Sie zu jedem Punkt festhalten, was herauskam.',
  },
  close: {
    act: 'Sitzung schließen',
    undecided: (title) =>
      `Über „${title}“ ist noch nicht entschieden. Wenn Sie die Sitzung jetzt schließen, bleibt es dabei.`,
    unnoted: (item) => `Zu „${item}“ ist nichts festgehalten.`,
    nobody: 'Niemand ist als anwesend eingetragen.',
    form: {
      title: 'Sitzung schließen?',
      fields: {},
      consequence:
        'Wenn Sie die Sitzung schließen, ist die Niederschrift fertig. Danach lässt sich nichts mehr ergänzen.',
      submit: 'Ja, Sitzung schließen',
    },
  },
  note: {
    decidesNothing: 'Das kommt in die Niederschrift. Es entscheidet nicht über den Antrag.',
    write: 'Festhalten, was herauskam',
    change: 'Ändern',
    label: 'Was kam heraus?',
    save: 'Speichern',
  },
  vote: 'Darüber abstimmen lassen',
  voteHint: 'Abstimmen kann nur, wer sich bis dahin eingetragen hat.',
  tooFew: (needed) => `Es haben sich zu wenige eingetragen. Für die Abstimmung müssen es mindestens ${needed} sein.`,
  unratified: 'Ein Notbeschluss gilt nur befristet, wenn ihn keine ordentliche Abstimmung bestätigt.',
  ratify: 'Bestätigung beantragen',
  rejected: 'In dieser Sitzung nicht angenommen. Eine ordentliche Abstimmung ist weiterhin möglich.',
  callOff: { act: 'Absagen', reason: 'Warum?', hint: 'Wer von der Sitzung erfahren hat, erfährt auch davon.' },
  revise: 'Tagesordnung ändern',

  calling: {
    headline: { ordinary: ['Eine Sitzung', 'einberufen'], emergency: ['Eine Notsitzung', 'einberufen'] },
    toEmergency: 'Es kann nicht warten? Eine Notsitzung einberufen',
    toOrdinary: 'Lieber eine ordentliche Sitzung einberufen',
    notYours: {
      ordinary: 'Sitzungen beruft die Verwaltung ein.',
      emergency: (roles) =>
        roles === ''
          ? 'Die Regeln der Gemeinschaft kennen keine Notsitzungen.'
          : `Notsitzungen beruft nur ein, wer dieses Amt hat: ${roles}.`,
    },
    title: 'Wie heißt sie?',
    when: 'Wann beginnt sie?',
    whenHint: (place) => `Ortszeit ${place}.`,
    soonest: (place, notice) =>
      `Ortszeit ${place}. Bleibt das Feld leer, beginnt sie so früh wie erlaubt: ${notice} nach der Einberufung.`,
    place: 'Wo?',
    placeHint: 'Ein Raum oder eine Adresse im Netz.',
    reasons: 'Warum kann es nicht warten?',
    proposals: 'Welche Anträge stehen auf der Tagesordnung?',
    proposalsHint: 'Jeder ist dort verlinkt, mit seinem Stand.',
    handsHint:
      'Sind es bis zur Sitzung mehr als drei Tage, können Sie danach eine Abstimmung per Handzeichen ansetzen.',
    propose: 'Antrag stellen',
    admit: 'Ansehen, was auf Zulassung wartet',
    urgent: 'Worüber wird entschieden?',
    urgentHint:
      'Über Sperren, Aufrufe und Protokolle, die von selbst enden. Anderes kann eine Notsitzung nicht entscheiden.',
    noneUrgent:
      'Es gibt keinen Antrag, über den eine Notsitzung entscheiden könnte: eine Sperre, einen Aufruf oder ein Protokoll, das von selbst endet. Er muss zuerst eingereicht und zugelassen werden.',
    items: 'Worüber wird noch gesprochen?',
    itemsHint: 'Jeder Punkt in einer eigenen Zeile.',
    rules: 'Was die Regeln sagen',
    ordinary:
      'Sie können die Sitzung für jeden Zeitpunkt innerhalb eines Jahres einberufen, auch für sofort. Die Mitglieder sehen sie gleich unter „Heute“. Die Tagesordnung können Sie ändern, bis die Sitzung geschlossen ist.',
    emergency: {
      notice: (time) =>
        time === 'keine Zeit'
          ? 'Die Sitzung kann sofort beginnen.'
          : `Zwischen Einberufung und Sitzung liegen mindestens ${time}.`,
      voters: (share, time) =>
        `Es stimmt nur ab, wer da ist, und es müssen mindestens ${share} aller Mitglieder da sein. Jede Abstimmung dauert ${time}.`,
      effect: (time) =>
        `Was angenommen wird, gilt sofort, aber höchstens ${time}, wenn keine ordentliche Abstimmung es bestätigt.`,
      fixed: 'Die Tagesordnung lässt sich nach der Einberufung nicht mehr ändern.',
      every: (time) => `Zwischen zwei Notsitzungen liegen mindestens ${time}.`,
    },
    until: (when) => `Nach der letzten kann die nächste frühestens dann beginnen: ${when}.`,
    another: 'Eine andere Notsitzung ist einberufen oder läuft. Sie können eine einberufen, wenn sie vorbei ist.',
    act: { ordinary: 'Sitzung einberufen', emergency: 'Notsitzung einberufen' },
    revising: ['Die Tagesordnung', 'ändern'],
    fixed: 'Die Tagesordnung ändert nur die Verwaltung, und nur, bis die Sitzung geschlossen ist.',
    save: 'Tagesordnung speichern',
  },

  minutes: {
    title: 'Niederschrift',
    read: 'Niederschrift lesen',
    of: 'Niederschrift:',
    soFar: 'Die Sitzung läuft noch. Das ist die Niederschrift bis jetzt.',
    none: 'Es gibt keine Niederschrift: Niemand hat diese Sitzung eröffnet.',
    lasted: (from, to) => `${from} bis ${to}`,
    since: (from) => `seit ${from}`,
    openedBy: (name) => `Eröffnet von ${name}`,
    closedBy: (name) => `geschlossen von ${name}`,
    present: 'Wer da war',
    nobody: 'Niemand hat sich eingetragen.',
    counted: (n) => `${first(spelled(n, 'ein'))} ${count(n, 'Mitglied war', 'Mitglieder waren')} da.`,
    nothing: 'Es stand nichts auf der Tagesordnung.',
    besides: 'In dieser Zeit außerdem entschieden',
    entry: (n) => `Eintrag ${n}`,
    chair: 'Sitzungsleitung',
    writer: 'Schriftführung',
  },
  attendance: {
    title: 'Anwesende abhaken',
    why: 'Nicht alle müssen sich am Handy eintragen.',
    legend: 'Wer ist da?',
    hint: 'Alle, die Sie abhaken, stehen in der Niederschrift. Geht jemand früher, lassen Sie den Haken stehen.',
    save: 'Liste speichern',
    notYours: 'Die Verwaltung kann bei einer ordentlichen Sitzung von Beginn bis Schluss die Anwesenden abhaken.',
  },
  hands: {
    offer: 'In einer Sitzung entscheiden',
    canDecide: (session, when) => `Statt online lässt sich darüber per Handzeichen abstimmen: „${session}“, ${when}.`,
    needsSession: (when) =>
      `Statt online lässt sich darüber in einer Sitzung per Handzeichen abstimmen. Frühester Beginn: ${when}.`,
    toAgenda: 'Auf die Tagesordnung setzen',
    notCalled:
      'Nur zur Beratung, sofern die Verwaltung nicht mindestens drei Tage vorher eine Abstimmung per Handzeichen ansetzt.',
    tooLate: 'Nur zur Beratung. Für eine Abstimmung per Handzeichen in dieser Sitzung ist es zu spät.',
    title: 'Entschieden wird per Handzeichen',
    noBallots: 'Es gibt keine Online-Abstimmung. Kommen Sie, wenn Sie mitentscheiden möchten.',
    quorum: (needed, roll) => `Mindestens ${needed} der ${roll} Mitglieder müssen mit Ja oder Nein stimmen.`,
    tellers: (names) => `Zählkommission: ${names}.`,
    noTellers: 'Zwei Personen müssen als Zählkommission benannt werden.',
    proposed: (steward, names) =>
      `${steward} hat ${names} benannt. Eine zweite Person aus der Verwaltung muss zustimmen.`,
    waitsFor: (names) => `Das kann ${names} tun.`,
    tooFew: 'Dafür kommen zu wenige Mitglieder infrage. Nach der Sitzung muss online abgestimmt werden.',
    agree: 'Der Zählkommission zustimmen',
    rename: 'Zählkommission ändern',
    notOpen: 'Die Zählung lässt sich eintragen, sobald die Sitzung eröffnet ist.',
    awaited: (names) => `Es fehlt noch die Zählung von ${names}.`,
    differ: 'Die Zahlen oder die Anwesenheitslisten weichen voneinander ab. Bitte erneut zählen und eintragen.',
    countAgain: 'Neue Zählung eintragen',
    nameTask: (title) => `„${title}“ braucht eine Zählkommission`,
    countTask: (title) => `Zählen Sie die Handzeichen zu „${title}“`,
    call: {
      title: 'Per Handzeichen entscheiden',
      fields: { session: { label: 'In welcher Sitzung?' } },
      consequence:
        'Damit stehen der Text und die Stimmberechtigten fest. Es gibt keine Online-Abstimmung. Wird nicht gezählt, geht der Antrag zurück in die Beratung.',
      submit: 'Abstimmung ansetzen',
    },
    name: {
      title: 'Zählkommission benennen',
      fields: {
        tellers: {
          label: 'Wer zählt die Handzeichen?',
          hint: 'Wählen Sie zwei Mitglieder, die da sein werden. Ausgeschlossen sind Sie selbst, Schiedspersonen und wer den Antrag gestellt hat oder von ihm betroffen ist.',
        },
      },
      consequence:
        'Eine zweite Person aus der Verwaltung muss zustimmen, außer alle übrigen zählen selbst. Wer zählt, darf auch abstimmen.',
      submit: 'Diese beiden benennen',
    },
    count: {
      title: 'Zählung eintragen',
      fields: {
        present: {
          label: 'Wer ist im Raum?',
          hint: 'Entfernen Sie den Haken bei allen, die nicht da sind. Fehlt hier jemand, bitten Sie die Verwaltung, die Person abzuhaken.',
        },
        yes: { label: 'Dafür' },
        no: { label: 'Dagegen' },
        abstain: { label: 'Enthaltungen', hint: 'Tragen Sie 0 ein, wenn es keine gibt.' },
      },
      consequence:
        'Zählen Sie selbst. Sobald die zweite Person dieselben Anwesenden und Zahlen einträgt, steht das Ergebnis fest, sofern es niemand anficht.',
      submit: 'Meine Zählung speichern',
    },
  },
  earlyClose: {
    missing: (n, shown) =>
      `${shown} ${count(n, 'Person hat', 'Personen haben')} noch nicht abgestimmt. Sobald alle abgestimmt haben, kann die Verwaltung die Abstimmung vorzeitig beenden.`,
    from: (when) =>
      `Alle haben abgestimmt. Ändert sich keine Stimme, kann die Verwaltung die Abstimmung ab ${when} beenden.`,
    bySteward: 'Alle haben abgestimmt. Die Verwaltung kann die Abstimmung jetzt beenden.',
    complete: 'Alle haben abgestimmt',
    task: (title) => `Alle haben über „${title}“ abgestimmt`,
    form: {
      title: 'Abstimmung beenden',
      fields: {},
      consequence:
        'Sie müssen die Frist nicht abwarten. Sobald Sie die Abstimmung beenden, lässt sich keine Stimme mehr ändern.',
      submit: 'Abstimmung jetzt beenden',
    },
  },
  marks: { called: 'Einberufen', opened: 'Eröffnet', closed: 'Geschlossen' },
};

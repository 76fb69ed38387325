// The charter's rules.
import type { Words } from '../en/index.ts';
import { count, first, spelled } from './grammar.ts';

export const charter: Words['charter'] = {
  title: 'Die Satzung',
  of: (name) => `Die Satzung von ${name}`,
  howToChange: 'Diese Regeln ändert nur eine Abstimmung. Jedes Mitglied kann sie beantragen.',
  propose: 'Änderung beantragen',
  groups: {
    deciding: 'Wie wir entscheiden',
    ballots: 'Stimmen',
    aftermath: 'Nach einer Abstimmung',
    members: 'Mitglieder',
    yard: 'Material und Abwehr',
    chronicle: 'Berichte und Öffentlichkeit',
  },
  change: {
    now: 'Bisher:',
    instead: 'Ihr Vorschlag',
    title: 'Titel',
    titled: (rule) => `Satzungsänderung: ${rule}`,
    why: 'Warum?',
    consequence: 'Sie sehen die alte und die neue Regel, bevor Sie den Antrag einreichen.',
    submit: 'Entwurf anlegen',
    membersOnly: 'Nur Mitglieder können eine Änderung beantragen.',
  },
  unit: 'Einheit',
  units: { days: 'Tage', hours: 'Stunden', minutes: 'Minuten', seconds: 'Sekunden' },
  zeroIsNone: '0 bedeutet: keine.',
  noLimit: 'Leer bedeutet: keine Grenze.',
  shareHint: 'Etwa 1/3 oder 40 %.',
  topicsHint: 'Durch Kommas getrennt, oder leer.',
  comparison: 'Nötig ist',
  moreThan: (share) => `mehr als ${share}`,
  atLeast: (share) => `mindestens ${share}`,
  privacies: { open: 'offen', sealed: 'bis zum Schluss versiegelt', secret: 'geheim' },
  needs: (majority, quorum, turnout, floor) =>
    [
      `${majority} der Ja- und Nein-Stimmen`,
      quorum && `ein Ja oder Nein von mindestens ${quorum} der Stimmberechtigten`,
      turnout && `eine Beteiligung von mindestens ${turnout}`,
      floor && `ein Ja von mindestens ${floor} der Stimmberechtigten`,
    ]
      .filter(Boolean)
      .join(' und '),
  says: {
    sponsors: (n) =>
      `Einen Antrag lässt eine Person der Verwaltung zu, oder ${spelled(n, 'ein')} ${count(n, 'weiteres Mitglied', 'weitere Mitglieder')}.`,
    reading: (time) =>
      time
        ? `Vor der Abstimmung haben die Mitglieder ${time} Zeit, den endgültigen Text zu lesen.`
        : 'Die Abstimmung beginnt, sobald sie angesetzt ist.',
    voting: (time) => `Eine Abstimmung dauert mindestens ${time}.`,
    decision: (ordinary, special) =>
      `Ein Antrag braucht ${ordinary}. Eine Satzungsänderung oder ein Ausschluss braucht ${special}.`,
    earlyClose: (isOn) =>
      isOn
        ? 'Haben alle abgestimmt, kann die Verwaltung vorzeitig schließen: sofort, wenn die Abstimmung offen und einstimmig ist, sonst wenn sich keine Stimme mehr ändert.'
        : 'Jede Abstimmung bleibt bis zu ihrem Schluss offen.',
    showOfHands: (isOn) =>
      isOn
        ? 'Eine Sitzung kann einen gewöhnlichen Antrag per Handzeichen entscheiden, wenn das drei Tage vorher angekündigt wurde.'
        : 'Gewöhnliche Sitzungen beraten, entscheiden aber nicht.',
    canvass: (time) =>
      time
        ? `Mitglieder können auf Papier abstimmen. Nach dem Schluss hat der Wahlvorstand ${time} Zeit zum Auszählen.`
        : 'Auf Papier wird nicht abgestimmt.',
    privacy: (usual, persons, allowed) =>
      `Stimmen sind in der Regel ${usual}, bei Abstimmungen über Personen ${persons}.${allowed && ` Ein Antrag kann verlangen: ${allowed}.`}`,
    trustees: (n, time) =>
      `Versiegelte Stimmen öffnen ${spelled(n)} Vertrauenspersonen gemeinsam. Sie haben dafür ${time} Zeit.`,
    delegation: (topics, cap) =>
      `Mitglieder können ihre Stimme übertragen.${topics && ` Das geht auch nach Thema: ${topics}.`}${cap ? ` Niemand führt mehr als ${spelled(cap)} fremde ${count(cap, 'Stimme', 'Stimmen')}.` : ''}`,
    noDelegation: 'Niemand kann für andere abstimmen.',
    lateSwing: (share) =>
      share
        ? `Kippt das Ergebnis in den letzten ${share} der Zeit, wird die Abstimmung einmal um ebenso viel verlängert.`
        : 'Ein später Umschwung verlängert keine Abstimmung.',
    outage: (time) =>
      time
        ? `Fällt der Dienst länger als ${time} aus, werden offene Abstimmungen einmal verlängert.`
        : 'Ein Ausfall verlängert keine Abstimmung.',
    objections: (time) =>
      time
        ? `Mitglieder haben ${time} Zeit für Einsprüche gegen ein Wählerverzeichnis oder ein eingelesenes Register.`
        : 'Es gibt keine Frist für Einsprüche gegen ein Wählerverzeichnis.',
    contest: (close, ordinary, special) =>
      [
        close && `Ein knappes Ergebnis wartet ${close}, damit es angefochten werden kann.`,
        ordinary && `Jedes gewöhnliche Ergebnis kann ${ordinary} lang angefochten werden.`,
        special && `Eine Satzungsänderung oder ein Ausschluss kann ${special} lang angefochten werden.`,
      ]
        .filter(Boolean)
        .join(' ') || 'Kein Ergebnis wartet auf Anfechtungen.',
    disputes: (n, time) =>
      `Für eine Anfechtung ${count(n, 'wird eine Schiedsperson', `werden ${spelled(n)} Schiedsleute`)} ausgelost. Die Frist beträgt ${time}.`,
    noDisputes: 'Abstimmungen können nicht angefochten werden.',
    timelock: (ordinary, special) =>
      [
        ordinary && `Ein gewöhnlicher Beschluss wartet ${ordinary}, bevor er gilt.`,
        special && `Eine Satzungsänderung oder ein Ausschluss wartet ${special}.`,
      ]
        .filter(Boolean)
        .join(' ') || 'Ein Beschluss gilt, sobald er endgültig ist.',
    veto: (n, time, grounds, needs) =>
      `${first(spelled(n, 'ein'))} Wächter ${count(n, 'kann', 'können')} einen Beschluss ${time} lang stoppen, aus diesen Gründen: ${grounds}. Um ein Veto zu überstimmen, braucht es ${needs}.`,
    noVeto: 'Wächter haben kein Veto.',
    emergency: ({ conveners, notice, every, presence, voting, needs, effect }) =>
      `Eine Notsitzung kann einberufen, wer diese Rolle hat: ${conveners}.${notice ? ` Die Ladungsfrist beträgt ${notice}.` : ''}${every ? ` Der Abstand zur letzten beträgt mindestens ${every}.` : ''} Mindestens ${presence} der Stimmberechtigten müssen anwesend sein. Sie haben ${voting} Zeit zum Abstimmen, und ein Antrag braucht ${needs}. Er gilt ${effect}, wenn ihn keine gewöhnliche Abstimmung bestätigt.`,
    noEmergency: 'Es gibt keine Notsitzungen.',
    admission: (n) =>
      `Um ein Mitglied aufzunehmen, braucht es ${spelled(n)} ${count(n, 'Person', 'Personen')} der Verwaltung.`,
    membershipBeforeFreeze: (time) =>
      time
        ? `Neue Mitglieder warten ${time}, bevor sie abstimmen können.`
        : 'Neue Mitglieder nehmen an jeder Abstimmung teil, die nach ihrem Beitritt angesetzt wird.',
    roleMinimum: (roles) => `Diese Rollen bleiben immer mindestens so oft besetzt: ${roles}.`,
    invitation: (time) => `Eine Einladung gilt ${time}.`,
    token: (time) => `Ein Gerät, das nicht benutzt wird, bleibt höchstens ${time} angemeldet.`,
    publicity: ({ totals, names, pictures }) =>
      [
        totals ? 'Gesamtmengen dürfen veröffentlicht werden.' : 'Gesamtmengen werden nicht veröffentlicht.',
        names
          ? 'Außenstehende dürfen genannt werden.'
          : 'Außenstehende werden in Geschichten nicht genannt, ihre Eintragung ist aber öffentlich.',
        pictures
          ? 'Bilder, Ton und Film dürfen veröffentlicht werden, wenn die Personen darin einverstanden sind.'
          : 'Bilder, Ton und Film werden nicht veröffentlicht.',
        'Wo Material lagert, wird nie veröffentlicht.',
      ].join(' '),
    holds: (isOn) =>
      isOn
        ? 'Bei einem Vorfall können Lagerhalter und Wächter die Posten am Ort für bis zu 72 Stunden sicherstellen. Die Verwaltung kann das jederzeit aufheben. Eine Wiederholung binnen 30 Tagen braucht eine Abstimmung.'
        : 'Niemand kann bei einem Vorfall Posten sicherstellen.',
    corroborations: (n) =>
      `Um Sabotage zu bestätigen, braucht es neben der meldenden Person ${spelled(n, 'einen')} Zeugen.`,
    largeDifference: (amount) =>
      `Eine Korrektur oder Zählung über mehr als ${amount} Kilogramm, Liter oder Stück braucht eine zweite Person.`,
  },
  rules: {
    decision: 'Was eine Abstimmung braucht',
    reading: 'Lesezeit vor einer Abstimmung',
    voting: 'Kürzeste Abstimmung',
    lateSwing: 'Schlussphase, in der ein Umschwung die Abstimmung verlängert',
    outage: 'Ausfall, der eine Abstimmung verlängert',
    admission: 'Personen der Verwaltung, die jemanden aufnehmen',
    largeDifference: 'Größte Korrektur ohne zweite Person (kg, Liter oder Stück)',
    membershipBeforeFreeze: 'Mitgliedschaft, bevor man abstimmt',
    invitation: 'Zeit, eine Einladung anzunehmen',
    token: 'Wie lange man angemeldet bleibt',
    holds: 'Posten sicherstellen',
    publicity: 'Was öffentlich sein darf',
    corroborations: 'Zeugen, die Sabotage bestätigen',
    canvass: 'Zeit zum Auszählen der Stimmzettel',
    objections: 'Zeit für Einsprüche gegen ein Wählerverzeichnis',
    sponsors: 'Mitglieder, die einen Antrag ohne Verwaltung zulassen',
    emergency: 'Notsitzungen',
    roleMinimum: 'Mindestzahl der Amtsinhaber',
    privacy: 'Wer Stimmzettel sieht',
    delegation: 'Die eigene Stimme übertragen',
    contest: 'Zeit, eine Abstimmung anzufechten',
    timelock: 'Wartezeit, bevor ein Beschluss gilt',
    veto: 'Veto der Wächter',
    disputes: 'Schiedsleute',
    earlyClose: 'Abstimmung vorzeitig schließen',
    showOfHands: 'Entscheidung per Handzeichen',
  },
  settings: {
    'decision.ordinary.quorum': 'Quorum: Stimmberechtigte, die Ja oder Nein sagen müssen',
    'decision.ordinary.threshold': 'Mehrheit: nötiger Anteil der Ja-Stimmen',
    'decision.ordinary.turnout': 'Beteiligung, mit Enthaltungen',
    'decision.ordinary.floor': 'Anteil aller Stimmberechtigten, der Ja sagen muss',
    'decision.charter.quorum': 'Quorum für Satzungsänderungen und Ausschlüsse',
    'decision.charter.threshold': 'Mehrheit für Satzungsänderungen und Ausschlüsse',
    'decision.charter.turnout': 'Beteiligung für Satzungsänderungen und Ausschlüsse',
    'decision.charter.floor': 'Anteil aller Stimmberechtigten, der dazu Ja sagen muss',
    'privacy.usual': 'Stimmen sind in der Regel',
    'privacy.persons': 'Stimmen über Personen sind',
    'privacy.allowed': 'Ein Antrag kann verlangen',
    'privacy.trustees': 'Vertrauenspersonen, die versiegelte Stimmen öffnen',
    'privacy.release': 'Frist der Vertrauenspersonen',
    'delegation.allowed': 'Mitglieder können ihre Stimme übertragen',
    'delegation.topics': 'Themen',
    'delegation.cap': 'Höchstzahl fremder Stimmen je Person',
    'contest.close': 'Nach einem knappen Ergebnis',
    'contest.ordinary': 'Nach jeder gewöhnlichen Abstimmung',
    'contest.charter': 'Nach einer Satzungsänderung oder einem Ausschluss',
    'disputes.arbiters': 'Schiedsleute je Anfechtung',
    'disputes.ruling': 'Frist für den Schiedsspruch',
    'timelock.ordinary': 'Für gewöhnliche Beschlüsse',
    'timelock.charter': 'Für Satzungsänderungen und Ausschlüsse',
    'veto.guardians': 'Wächter, die es für ein Veto braucht (0: kein Veto)',
    'veto.window': 'Frist für ein Veto',
    'veto.grounds': 'Gründe für ein Veto',
    'veto.override.quorum': 'Quorum, um ein Veto zu überstimmen',
    'veto.override.threshold': 'Mehrheit, um ein Veto zu überstimmen',
    'emergency.conveners': 'Wer kann sie einberufen? Ohne Auswahl gibt es keine Notsitzungen.',
    'emergency.notice': 'Ladungsfrist',
    'emergency.presence': 'Stimmberechtigte, die anwesend sein müssen',
    'emergency.voting': 'Zeit zum Abstimmen',
    'emergency.decision.quorum': 'Quorum unter den Anwesenden',
    'emergency.decision.threshold': 'Mehrheit',
    'emergency.effect': 'Wie lange ein Beschluss ohne Bestätigung gilt',
    'emergency.every': 'Kürzester Abstand zwischen zwei Sitzungen',
    'publicity.totals': 'Gesamtmengen dürfen veröffentlicht werden',
    'publicity.names': 'Außenstehende, etwa Firmen, dürfen genannt werden',
    'publicity.pictures': 'Bilder, Ton und Film dürfen veröffentlicht werden',
    'roleMinimum.steward': 'Verwaltung',
    'roleMinimum.keeper': 'Lagerhalter',
    'roleMinimum.guardian': 'Wächter',
    'roleMinimum.arbiter': 'Schiedsleute',
    'roleMinimum.auditor': 'Prüfende',
  },
};

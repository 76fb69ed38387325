// Documentaries and annual reports, on the site and as they are downloaded.
import type { Words } from '../en/index.ts';

export const documentaries: Words['documentaries'] = {
  title: 'Dokumentationen und Berichte',
  purpose:
    'Geschichten der Reihe nach, mit den Beschlüssen und Mengen eines Zeitraums. Alle können sie herunterladen und prüfen.',
  none: 'Es gibt noch keine Dokumentation.',
  chapterCount: (n) => `${n} Kapitel`,
  period: (from, to) => `${from} bis ${to}`,
  published: (day) => `Veröffentlicht am ${day}.`,
  changed: (day) => `Zuletzt geändert am ${day}.`,
  download: {
    title: 'Zum Mitnehmen',
    how: 'Entpacken Sie die Zip-Datei und öffnen Sie index.html. Das geht ohne Internet, von einem USB-Stick oder auf jedem Webserver.',
    signed: 'Die Dokumentation ist signiert. So lässt sich feststellen, ob eine Kopie verändert wurde.',
    check: 'So prüfen Sie eine Kopie',
    key: 'Schlüssel ansehen, mit dem diese Website signiert',
    button: 'Dokumentation herunterladen',
  },
  report: {
    title: 'Beschlüsse und Mengen',
    soFar: (day) => `Der Zeitraum ist noch nicht vorbei. Dies ist der Stand vom ${day}.`,
    tonnage: 'Mengen',
    material: 'Material',
    byWeight: 'Der Bestand gilt für das Ende des Zeitraums. Material, das nicht gewogen wurde, fehlt.',
    noTonnage: 'Es wurde kein Material nach Gewicht erfasst.',
    withheld: 'Die Gemeinschaft hat ihre Summen nicht veröffentlicht.',
    decisions: 'Beschlüsse',
    noVotes: 'In diesem Zeitraum wurde keine Abstimmung entschieden.',
    counts: (counts, roll) => `${counts}. Stimmberechtigt: ${roll}.`,
    override: 'Abstimmung über die Aufhebung eines Vetos:',
    votedAgain: 'Darüber wurde später noch einmal abgestimmt.',
    status: (status) => `Stand: ${status}.`,
  },
  copy: {
    navigation: 'Diese Dokumentation',
    contents: 'Inhalt',
    start: 'Zu lesen beginnen',
    next: (title) => `Weiter: ${title}`,
    online: 'Aktuelle Fassung online ansehen',
    check: 'So prüfen Sie diese Kopie',
    run: 'Führen Sie dann diesen Befehl für die Zip-Datei oder den entpackten Ordner aus:',
    recall:
      'Wer hier zu sehen oder zu hören ist, kann die Einwilligung widerrufen. Bitte laden Sie eine neue Kopie herunter, bevor Sie sie weitergeben.',
  },
  proven: {
    files:
      'Alle Seiten, Bilder und Aufnahmen sind so, wie die Gemeinschaft sie signiert hat. Keine Datei wurde verändert, entfernt oder hinzugefügt.',
    entries:
      'Die Geschichten, die Abstimmungsergebnisse und die beschlossenen Protokolle sind Einträge des signierten Verlaufs.',
    rules: 'Jedes Ja-Nein-Ergebnis folgt aus den Stimmenzahlen und der geltenden Regel.',
    figures: 'Summen und Ablehnungen. Sie beruhen auf Einträgen, die nur Mitglieder sehen dürfen.',
    counts: 'Dass die Stimmen richtig gezählt wurden. Mitglieder können das mit der Akte der Abstimmung prüfen.',
    complete: 'Dass die Seiten diese Einträge getreu wiedergeben und kein Beschluss fehlt.',
    titles: 'Die Titel der Abstimmungen, und was später aus ihnen wurde.',
    truth: 'Ob stimmt, was die Verfasser schreiben, und ob richtig gewogen wurde.',
    later: 'Spätere Korrekturen und Widerrufe.',
  },
  fields: {
    title: { label: 'Titel', hint: 'Zum Beispiel: Unser erstes Jahr' },
    introduction: { label: 'Einleitung' },
    stories: { label: 'Geschichten', hint: 'Kreuzen Sie die Geschichten an. Die kleinste Zahl kommt zuerst.' },
    from: {
      label: 'Beschlüsse und Mengen berichten ab',
      hint: 'Für einen Jahresbericht geben Sie den ersten und den letzten Tag des Jahres an.',
    },
    to: { label: 'Letzter Tag des Berichts' },
  },
  placeOf: (story) => `Platz von „${story}“`,
  publish: {
    title: 'Dokumentation erstellen',
    consequence:
      'Danach können alle sie lesen und herunterladen. Sie können sie später ändern, aber Kopien lassen sich nicht zurückholen.',
    submit: 'Dokumentation veröffentlichen',
  },
  change: {
    title: 'Dokumentation ändern',
    consequence: 'Schon heruntergeladene Kopien bleiben, wie sie sind.',
    submit: 'Änderungen speichern',
  },
  withdraw: {
    title: 'Dokumentation zurückziehen',
    fields: {},
    consequence:
      'Niemand kann sie hier mehr lesen oder herunterladen. Ihre Geschichten bleiben, und Kopien lassen sich nicht zurückholen.',
    submit: 'Zurückziehen',
  },
  recordSentences: {
    DocumentaryPublished: '{actor} hat die Dokumentation [{title}](/documentaries/{documentary}) veröffentlicht.',
    DocumentaryChanged: '{actor} hat die Dokumentation [{title}](/documentaries/{documentary}) geändert.',
    DocumentaryWithdrawn: '{actor} hat eine Dokumentation zurückgezogen.',
  },
};

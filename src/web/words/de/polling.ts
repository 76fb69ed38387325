// Paper votes, mistakes in the roll, and trustees.
import type { Words } from '../en/index.ts';

type Polling = Words['polling'];

const stations: Polling['stations'] = {
  title: 'Wahllokale',
  phase: {
    notCalled: 'Die Abstimmung ist noch nicht angesetzt.',
    ahead: (when) => `Die Wahllokale öffnen ${when}.`,
    voting: (until) => `Die Wahllokale sind bis ${until} geöffnet.`,
    counting: (until) => `Die Wahllokale sind geschlossen. Ausgezählt wird bis ${until}.`,
    over: 'Abstimmung und Auszählung sind beendet.',
  },
  none: 'Für diese Abstimmung gibt es kein Wahllokal.',
  whoAdds: 'Die Verwaltung kann eines für alle einrichten, die auf Papier abstimmen.',
  officers: (names) => `Wahlvorstand: ${names}`,
  onlyOfficers: 'Nur der Wahlvorstand kann hier Stimmabgaben vermerken und auszählen.',
  marked: (n) => `Stimmvermerke: ${n}`,
  counted: (n) => `Gezählte Stimmzettel: ${n}`,
  markAt: (station) => `Stimmabgaben vermerken: ${station}`,
  countAt: (station) => `Auszählen: ${station}`,
  proposed: (steward, officers) => `${steward} hat ${officers} für den Wahlvorstand benannt.`,
  needsSecond: 'Eine zweite Person aus der Verwaltung, die nicht zu diesem Wahlvorstand gehört, muss zustimmen.',
  oneWaits: 'Ein Wahllokal wartet auf eine zweite Zustimmung',
  agree: 'Diesem Wahlvorstand zustimmen',
  change: 'Wahlvorstand ändern',
  add: {
    title: 'Wahllokal einrichten',
    fields: {
      name: { label: 'Name des Wahllokals', hint: 'Wo abgestimmt wird, etwa „Rathaus“.' },
      officers: {
        label: 'Wahlvorstand',
        hint: 'Wählen Sie mindestens zwei Mitglieder, die sich anmelden können, und möglichst eine Ersatzperson. Ausgeschlossen sind Sie selbst, wer den Antrag gestellt hat, Schiedsleute und Betroffene.',
      },
    },
    consequence:
      'Eine zweite Person aus der Verwaltung, die nicht zum Wahlvorstand gehört, muss zustimmen. Nach Beginn der Abstimmung lässt sich der Wahlvorstand nicht mehr austauschen.',
    submit: 'Wahlvorstand benennen',
  },
  close: {
    title: 'Auszählung beenden',
    fields: {},
    consequence:
      'Das Ergebnis wird aus den Online-Stimmen und den bestätigten Stapeln ermittelt. Danach lässt sich kein Stapel mehr korrigieren.',
    submit: 'Auszählung jetzt beenden',
  },
};

const search: Polling['search'] = {
  find: 'Suchen',
  nobody: (typed) =>
    `Zu „${typed}“ wurde niemand gefunden. Prüfen Sie die Schreibweise, oder versuchen Sie einen Teil des Namens.`,
  tooMany: 'Möglicherweise sind nicht alle aufgeführt. Geben Sie mehr vom Namen ein.',
};

const desk: Polling['desk'] = {
  search: 'Name oder Registernummer',
  namesakes: 'Einige dieser Personen heißen gleich. Fragen Sie nach der Registernummer.',
  replaces:
    'Jeder Stimmvermerk braucht zwei aus dem Wahlvorstand. Der Stimmzettel ersetzt dann eine online abgegebene Stimme.',
  mark: 'Hat abgestimmt',
  markAssisted: 'Mit Hilfsperson',
  strike: 'Vermerk streichen',
  toConfirm: 'Wartet auf Sie',
  confirmHint: 'Bestätigen Sie nur, was Sie selbst gesehen haben. Bis dahin ändert sich nichts.',
  confirm: { marked: 'Vermerk bestätigen', struck: 'Streichung bestätigen' },
  statedBy: {
    marked: (officer) => `Vermerkt von ${officer}`,
    struck: (officer) => `Laut ${officer} war der Vermerk ein Irrtum`,
  },
  statedByYou: {
    marked: 'Von Ihnen vermerkt. Die zweite Bestätigung fehlt noch.',
    struck: 'Sie möchten den Vermerk streichen. Die zweite Bestätigung fehlt noch.',
  },
  markedAt: (when) => `Hat hier abgestimmt: ${when}`,
  elsewhere: (station) => `Hat schon im Wahllokal ${station} abgestimmt. Geben Sie keinen Stimmzettel aus.`,
  'not-on-roll': 'Steht nicht im Wählerverzeichnis. Geben Sie keinen Stimmzettel aus.',
  officer: 'Wer im Wahlvorstand ist, kann nur von zwei anderen daraus vermerkt werden oder online abstimmen.',
  latest: 'Letzte Vermerke',
};

const batches: Polling['batches'] = {
  left: (n) => `Noch nicht bestätigte Stimmzettel: ${n}. Zählen Sie sie auf einmal oder in mehreren Stapeln.`,
  first: 'Einen Stapel zählen',
  another: 'Weiteren Stapel zählen',
  enteredBy: (name) => `${name} hat diesen Stapel gezählt. Zählen Sie selbst, ohne nach den Zahlen zu fragen.`,
  correctedBy: (name) => `${name} hat eine Korrektur eingetragen. Zählen Sie den Stapel selbst.`,
  enteredByYou: 'Ihre Zählung ist eingetragen. Die zweite Zählung fehlt noch.',
  differ: (names) => `Die Zählungen von ${names} stimmen nicht überein. Bitte zählen Sie alle noch einmal.`,
  count: 'Diesen Stapel zählen',
  countAgain: 'Neu zählen',
  correct: 'Diesen Stapel korrigieren',
  total: 'Stimmzettel insgesamt',
  agreedBy: (names) => `Gezählt von ${names}.`,
  secret: 'Die Abstimmung ist geheim, daher wird nur das Gesamtergebnis gezeigt.',
  scan: 'Scan herunterladen',
  corrected: (when) => `Korrigiert: ${when}.`,
  complete: 'Stimmzettel und Stimmvermerke stimmen hier überein.',
  surplus:
    'Überzählige Stimmzettel wurden entfernt, daher bleibt die Auszählung bis zum Fristende offen. Die Abweichung wird mit dem Ergebnis festgehalten.',
};

const count: Polling['count'] = {
  title: (batch) => `Stapel ${batch}`,
  correctionTitle: (batch) => `Stapel ${batch} korrigieren`,
  how: (batch) => `Schreiben Sie „${batch}“ auf den Stapel, und zählen Sie ihn allein. Ein leeres Feld zählt als 0.`,
  correctionHow: 'Zählen Sie den ganzen Stapel neu. Wurde er doppelt erfasst, lassen Sie alle Zahlen leer.',
  sort: 'Sortieren Sie die Stimmzettel zuerst in Gruppen mit genau gleicher Antwort.',
  pile: (n) => `Gruppe ${n}`,
  pileHint: {
    approval: 'Was ist auf diesen Stimmzetteln angekreuzt?',
    ranked: 'Welche Reihenfolge steht auf diesen Stimmzetteln? 1 ist der beste Platz.',
  },
  inPile: 'Stimmzettel in dieser Gruppe',
  morePiles: 'Weitere Gruppen',
  noneTicked: 'Nichts angekreuzt',
  invalid: 'Ungültig',
  invalidHint: 'Ungültig gemachte oder unklare Stimmzettel.',
  drawn: 'Ungelesen entfernt',
  drawnHint: (marked) =>
    `Nur wenn die Urne mehr Stimmzettel enthielt, als es Stimmvermerke gibt (${marked}). Ziehen Sie die überzähligen vor dem Zählen zufällig heraus.`,
  reason: 'Was war falsch?',
  scan: 'Foto oder Scan der Stimmzettel',
  scanOpen: 'Eine Datei, die alle Mitglieder sehen können. Fügt jemand anderes zuerst eine hinzu, gilt diese.',
  scanSecret:
    'Die Abstimmung ist geheim, daher wird nur der Fingerabdruck der Datei gespeichert. Bewahren Sie die Datei für eine Anfechtung auf.',
  scanKept: 'Eine Datei liegt schon vor. Wählen Sie nur eine andere, wenn Sie sie ersetzen möchten.',
  scanSettled: 'Jemand anderes aus dem Wahlvorstand hat den Scan dieses Stapels schon hinzugefügt.',
  consequence: 'Die Zahlen gelten, sobald eine zweite Person aus dem Wahlvorstand dieselben eingetragen hat.',
  submit: 'Meine Zählung eintragen',
};

const roll: Polling['roll'] = {
  title: 'Wer abstimmen darf',
  stage: {
    unopened:
      'Bevor die Abstimmung angesetzt werden kann, muss die Verwaltung das Wählerverzeichnis zur Prüfung auslegen.',
    open: (until) =>
      `Bis ${until} können Mitglieder das Wählerverzeichnis prüfen und Einspruch erheben. Danach kann die Abstimmung angesetzt werden.`,
    deciding: (until) =>
      `Die Verwaltung kann bis ${until} über die Einsprüche entscheiden. So lange wartet die Abstimmung.`,
    checked: (until) =>
      `Das Wählerverzeichnis ist geprüft. Wird die Abstimmung nicht bis ${until} angesetzt, muss es neu ausgelegt werden.`,
    fixed: 'Das Wählerverzeichnis steht fest, seit die Abstimmung angesetzt wurde.',
  },
  open: {
    title: 'Wählerverzeichnis auslegen',
    fields: {},
    consequence:
      'Mitglieder können dann einwenden, dass jemand fehlt oder nicht stimmberechtigt ist. Wer ab jetzt aufgenommen wird, kann über diesen Antrag nicht abstimmen.',
    submit: 'Jetzt auslegen',
  },
  inspect: 'Wählerverzeichnis prüfen',
  seeObjections: (n) => `Einsprüche ansehen (${n})`,
  noObjections: 'Niemand hat Einspruch erhoben.',
  search: 'Nach einem Namen suchen',
  onRoll: 'Im Wählerverzeichnis',
  notOnRoll: 'Nicht im Wählerverzeichnis',
  youAreNot: 'Sie stehen nicht im Wählerverzeichnis.',
  yours: 'Sie haben Einspruch erhoben.',
  objectShort: 'Einspruch',
  object: {
    title: 'Einspruch erheben',
    fields: { grounds: { label: 'Warum?', hint: 'Mitglieder können das lesen.' } },
    consequence:
      'Zwei Unbeteiligte aus der Verwaltung entscheiden. Tun sie es nicht rechtzeitig, bleibt das Verzeichnis, wie es ist.',
    submit: 'Einspruch absenden',
  },
  says: {
    missing: (name) => `${name} gehört ins Wählerverzeichnis`,
    'not-entitled': (name) => `${name} gehört nicht ins Wählerverzeichnis`,
  },
  state: {
    open: 'Zwei Unbeteiligte aus der Verwaltung müssen sich noch einigen.',
    upheld: 'Stattgegeben: Das Verzeichnis ist berichtigt.',
    rejected: 'Zurückgewiesen: Das Verzeichnis bleibt, wie es ist.',
    undecided: 'Nicht rechtzeitig entschieden: Das Verzeichnis bleibt, wie es ist.',
  },
  found: { upheld: (name) => `${name} gibt dem Einspruch statt:`, rejected: (name) => `${name} weist ihn zurück:` },
  erased: '(gelöscht)',
  findAgain: 'Meine Entscheidung ändern',
  find: {
    title: 'Über den Einspruch entscheiden',
    fields: {
      finding: {
        label: 'Ihre Entscheidung',
        options: { upheld: 'Stattgeben und das Verzeichnis berichtigen', rejected: 'Zurückweisen' },
      },
      reason: { label: 'Ihre Begründung', hint: 'Mitglieder können sie lesen.' },
    },
    consequence: 'Der Einspruch ist entschieden, sobald zwei aus der Verwaltung gleich entschieden haben.',
    submit: 'Entscheidung eintragen',
  },
};

const provisional: Polling['provisional'] = {
  title: 'Vorläufige Stimmen',
  how: 'Wenn Sie meinen, dass Sie ins Wählerverzeichnis gehören, können Sie vorläufig abstimmen. Ihre Stimme zählt, wenn zwei aus der Verwaltung Ihnen recht geben.',
  notForYou:
    'Hier können Sie keine abgeben. Sie sind für Personen gedacht, die im Wählerverzeichnis fehlen, solange eine Abstimmung läuft, die sie zulässt.',
  link: 'Vorläufig abstimmen',
  change: 'Meine vorläufige Stimme ändern',
  claims: (n) => `Ansprüche ansehen (${n})`,
  grounds: 'Warum gehören Sie ins Wählerverzeichnis?',
  groundsHint: 'Die Verwaltung liest das. Wie Sie abgestimmt haben, sieht sie bei der Entscheidung nicht.',
  submit: 'Vorläufige Stimme abgeben',
  state: {
    open: 'Sie haben vorläufig abgestimmt. Ihre Stimme zählt, wenn zwei aus der Verwaltung Ihren Anspruch anerkennen.',
    upheld: 'Ihr Anspruch wurde anerkannt. Ihre Stimme zählt.',
    rejected: 'Ihr Anspruch wurde zurückgewiesen. Ihre Stimme zählt nicht.',
    undecided: 'Über Ihren Anspruch wurde nicht rechtzeitig entschieden. Ihre Stimme zählt nicht.',
  },
};

const trustees: Polling['trustees'] = {
  title: 'Vertrauenspersonen',
  optional:
    'Diese Abstimmung wird versiegelt. Mit mindestens drei Vertrauenspersonen lässt sie sich so versiegeln, dass nur diese sie gemeinsam öffnen können. Sonst öffnet der Dienst sie am Ende.',
  required: (n) =>
    `Diese Abstimmung wird versiegelt, und nur ihre Vertrauenspersonen können sie gemeinsam öffnen. Bevor sie angesetzt werden kann, braucht es mindestens ${n}.`,
  noOffers: 'Noch hat niemand einen Schlüssel eingereicht.',
  offered: (names) => `Schlüssel eingereicht von ${names}.`,
  makeAnother: 'Meinen Schlüssel ersetzen',
  threshold: (needed, all) => `Zum Öffnen der Stimmen braucht es am Ende ${needed} der ${all} Vertrauenspersonen.`,
  keepYours: 'Sie gehören dazu: Bewahren Sie Ihre Schlüsseldatei auf.',
  until: (deadline) => `Geben bis ${deadline} zu wenige ihren Schlüssel frei, scheitert die Abstimmung.`,
  released: 'Schlüssel freigegeben',
  needsScript:
    'Schlüssel werden in Ihrem Browser verarbeitet. Dafür braucht es JavaScript, HTTPS und einen aktuellen Browser. Es geht auch auf der Kommandozeile: biolithic trustee.',
  make: {
    title: 'Vertrauensperson werden',
    how: 'Ihr Browser erzeugt einen Schlüssel nur für diese Abstimmung. Sie verwahren ihn bis zum Ende und geben ihn dann frei, damit die Stimmen gezählt werden können.',
    replaces: 'Er ersetzt den Schlüssel, den Sie schon eingereicht haben.',
    first: '1. Schlüssel speichern',
    keep: 'Diese Datei ist das einzige Exemplar. Legen Sie sie so ab, dass Sie sie wiederfinden, und zeigen Sie sie niemandem.',
    save: 'Schlüsseldatei speichern',
    second: '2. Sich zur Verfügung stellen',
    saved: 'Ich habe die Datei gespeichert',
    submit: 'Schlüssel einreichen',
  },
  release: {
    title: 'Schlüssel freigeben',
    how: 'Die Abstimmung ist beendet. Gezählt wird, sobald genug Vertrauenspersonen ihre Schlüssel freigegeben haben.',
    file: 'Ihre Schlüsseldatei',
    fileHint: (name) => `Sie haben sie unter diesem Namen gespeichert: ${name}`,
    wrong: 'Das ist nicht Ihr Schlüssel für diese Abstimmung. Es wurde nichts gesendet. Wählen Sie eine andere Datei.',
    consequence:
      'Ihr Schlüssel wird festgehalten, damit sich die Zählung prüfen lässt. Er öffnet keine andere Abstimmung.',
    submit: 'Meinen Schlüssel freigeben',
  },
};

const tasks: Polling['tasks'] = {
  station: (station, title) => `Sie sind im Wahlvorstand für „${title}“: ${station}`,
  mark: 'Stimmabgaben vermerken',
  count: 'Stimmzettel zählen',
};

export const polling: Polling = { stations, search, desk, batches, count, roll, provisional, trustees, tasks };

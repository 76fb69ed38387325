// Downloading your data, and erasing a person's name and personal texts.
import type { Words } from '../en/index.ts';

export const erasure: Words['erasure'] = {
  title: 'Namen und persönliche Texte löschen',
  ownTitle: 'Ihren Namen und Ihre persönlichen Texte löschen',
  download: 'Ihre Daten herunterladen',
  downloadHow: 'Speichern Sie vorher eine Kopie. Nach der Löschung können Sie sich nicht mehr anmelden.',
  goesTitle: 'Was gelöscht wird',
  goes: [
    'Der Name in Listen, in der Suche und im Verlauf, auch für frühere Zeitpunkte.',
    'Die E-Mail-Adresse und die hier gespeicherten Kopien der E-Mails an sie.',
    'Kommentare, Autorenzeilen und Aussagen der Person in Anfechtungen, Fällen, Vorfällen und Meldungen.',
    'Alle Anmeldungen, Alarme und Kalenderlinks. Das Konto lässt sich hier nie wieder nutzen.',
  ],
  staysTitle: 'Was bleibt',
  stays: [
    'Was die Person wann getan hat, ohne ihren Namen: Ämter, Stimmen, Gewichte und Übergaben. Wer dabei war, weiß vielleicht noch, wer es war.',
    'Texte für die Gemeinschaft: Anträge, Geschichten, Begründungen von Schiedssprüchen und Notizen zu Material.',
    'Jede Stelle, an der jemand den Namen eingetippt hat, und was andere über die Person geschrieben haben. In den Rohdaten kann auch der Titel eines alten Antrags den Namen enthalten.',
    'Fotos, Aufnahmen und andere hochgeladene Dateien. Veröffentlichte kann die Chronik zurückziehen.',
    'Material, das der Person gehört. Es sollte vorher übergeben werden.',
    'Bei Mitgliedern aus einem Register die Verbindung zur Ausweisnummer.',
    'Verschickte E-Mails, Downloads, Ausdrucke und ältere Sicherungen. Wer den Dienst betreibt, weiß, wie lange Sicherungen aufbewahrt werden.',
  ],
  own: {
    leaving:
      'Ihre Mitgliedschaft und Ihre Ämter enden, sobald Sie die Löschung verlangen. Abgegebene Stimmen zählen weiter.',
    how: 'Jemand aus der Verwaltung führt die Löschung dann aus. Sie ist endgültig. Bis dahin können Sie Ihre Anfrage zurückziehen.',
    tick: 'Mir ist klar, dass ich die Gemeinschaft verlasse.',
    leaveAndAsk: 'Austreten und Löschung verlangen',
    ask: 'Löschung verlangen',
  },
  forOther: {
    how: 'Noch wird nichts gelöscht. Jemand anderes aus der Verwaltung muss die Anfrage prüfen und ausführen.',
    ask: 'Löschung anstoßen',
  },
  decide: {
    check:
      'Ist noch eine Anfechtung oder ein Fall offen? Auch die Aussagen dieser Person darin würden gelöscht. Dann sollten Sie vielleicht warten. Telefonnummern, die sie in Notfallpläne eingetragen hat, verschwinden ebenfalls.',
    tick: 'Mir ist klar, dass sich das nicht rückgängig machen lässt.',
    erase: (name) => `Daten von ${name} endgültig löschen`,
    withdraw: 'Anfrage zurückziehen',
    decline: 'Anfrage ablehnen',
  },
  status: {
    waiting: (day) => `Sie haben die Löschung am ${day} verlangt. Die Verwaltung hat sie auf ihrer Aufgabenliste.`,
    requested: (name, day) => `${name} hat am ${day} die Löschung verlangt.`,
    requestedBy: (steward, day) => `${steward} aus der Verwaltung hat diese Löschung am ${day} angestoßen.`,
    withdrawn: (day) => `Die Anfrage wurde am ${day} zurückgezogen.`,
    declined: (steward, day) => `${steward} hat die Anfrage am ${day} geschlossen. Es wurde nichts gelöscht.`,
    erasedBy: (steward, day) => `${steward} hat den Namen und die persönlichen Texte dieser Person am ${day} gelöscht.`,
    erased: (day) =>
      `Der Betreiber des Dienstes hat den Namen und die persönlichen Texte dieser Person am ${day} gelöscht.`,
  },
  wasErased: 'Der Name und die persönlichen Texte dieser Person wurden gelöscht.',
  task: (name) => `Die Daten von ${name} sollen gelöscht werden`,
  taskAction: 'Anfrage prüfen',
  acts: {
    ErasureRequested: 'Eine Löschung verlangt',
    ErasureRequestDropped: 'Eine Anfrage zur Löschung geschlossen',
    PersonErased: 'Namen und persönliche Texte einer Person gelöscht',
  },
  recordSentences: {
    ErasureRequested: '{actor} hat die [Löschung](/persons/{person}/erasure) der Daten von {person} verlangt.',
    ErasureRequestDropped:
      '{actor} hat die Anfrage zur [Löschung](/persons/{person}/erasure) der Daten von {person} geschlossen.',
    PersonErased: 'Der Name und die persönlichen Texte einer Person wurden gelöscht.',
  },
};

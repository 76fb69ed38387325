// The refusals of src/siphoning, in German.
export const siphoning = {
  MayNotReportAttempt:
    'Nur aktive Mitglieder können einen Versuch festhalten. Sagen Sie einem Mitglied, was geschehen ist.',
  NoSuchAttemptReport: 'Diese Meldung gibt es nicht. Vielleicht wurde sie schon zurückgezogen.',
  NotYourAttemptReport:
    'Nur wer eine Meldung gemacht hat, kann sie zurückziehen. Fragen Sie dieses Mitglied, oder halten Sie fest, was Sie wissen.',
  NotAnOutsideParty:
    'Das ist kein eingetragener Partner von außen. Wählen Sie einen anderen, oder lassen Sie das Feld leer und schreiben Sie in die Meldung, wer es war.',
};

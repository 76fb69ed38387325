// The refusals of src/defence, in German.
export const defence = {
  MayNotFileEvidence: 'Nur aktive Mitglieder können Belege einreichen. Bitten Sie ein Mitglied darum.',
  EvidenceAlreadyFiled: 'Diese Datei liegt schon vor. Sie können darauf verweisen, ohne sie erneut hochzuladen.',
  MediaTypeNotTaken:
    'Der Dateityp ist ungültig. Senden Sie die Datei mit ihrem eigenen Typ, etwa image/jpeg, oder als application/octet-stream.',
  EvidenceNotFiled: 'Eine genannte Datei liegt nicht vor. Laden Sie sie zuerst als Beleg hoch.',
  EvidenceEmpty: 'Die Datei ist leer. Wählen Sie eine andere.',
  EvidenceIncomplete: 'Die Datei kam nicht vollständig an. Laden Sie sie noch einmal hoch.',
  PictureNotCleanable:
    'Diese Datei lässt sich nicht ohne GPS-Position zeigen. Das geht nur bei unbeschädigten JPEG-, PNG- und WebP-Fotos. Das Original erhalten Sie, wenn Sie /picture aus der Adresse entfernen.',
  EvidenceStoreUnavailable:
    'Belege lassen sich gerade nicht speichern oder öffnen. Versuchen Sie es gleich noch einmal. ' +
    'Bleibt es dabei, sagen Sie es dem Betreiber.',
  MayNotReport:
    'Nur aktive Mitglieder können Sabotage melden oder bestätigen. Sagen Sie einem Mitglied, was Sie gesehen haben.',
  NotAFacility:
    'Das ist keine eingetragene Anlage. Wählen Sie eine andere, oder lassen Sie sie von der Verwaltung eintragen.',
  NotYetHappened: 'Der Zeitpunkt liegt in der Zukunft. Geben Sie an, wann es passiert ist.',
  NoSuchReport: 'Diese Meldung wurde nicht gefunden. Prüfen Sie den Link, oder suchen Sie in der Liste.',
  OwnReport: 'Das haben Sie selbst gemeldet. Bestätigen müssen es andere.',
  CorroboratedAlready: 'Sie haben diese Meldung schon bestätigt. Sie müssen nichts weiter tun.',
  NotAWitness:
    'Nur wer den Vorfall gemeldet oder bestätigt hat, kann Dateien nachreichen. Bitten Sie eine dieser Personen darum.',
  EvidenceAttachedAlready: 'Diese Datei gehört schon zur Meldung. Sie müssen nichts weiter tun.',
  TooMuchEvidence: 'Eine Meldung kann höchstens 50 Dateien haben. Erstellen Sie für die übrigen eine neue Meldung.',
  SabotageConfirmedAlready: 'Es haben schon genug Mitglieder diese Meldung bestätigt. Sie müssen nichts weiter tun.',
};

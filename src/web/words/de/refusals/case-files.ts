// The refusals of src/case-files, in German.
export const caseFiles = {
  TooMuchForOneFile:
    'Dieser Verlauf ist zu lang für eine Fallakte. Die Prüfung ist anhand einer Sicherung aller Einträge möglich.',
  NotAPublicKey:
    'Das ist kein öffentlicher Schlüssel, oder er enthält einen Tippfehler. Kopieren Sie ihn ganz, ab „biolithic/“.',
  NotACaseFile:
    'Das ist keine Fallakte, die diese Version lesen kann. Wählen Sie die Datei so, wie sie heruntergeladen wurde.',
  CaseFileTooLarge: 'Diese Datei ist größer als jede Fallakte. Wählen Sie die Datei so, wie sie heruntergeladen wurde.',
  CaseFileCut:
    'Die Signatur am Ende der Datei fehlt oder ist beschädigt. Die Datei wurde abgeschnitten oder von einem Browser oder Mailprogramm neu gespeichert. Bitten Sie um das Original.',
  CaseFileOtherKey:
    'Die Akte wurde nicht mit diesem Schlüssel signiert. Prüfen Sie, ob er zu der Gemeinschaft gehört, von der die Akte stammt.',
  CaseFileChanged:
    'Die Akte wurde nach dem Signieren verändert. Verlassen Sie sich nicht darauf, und bitten Sie um das Original.',
  CaseFileNotInHistory:
    'Die Akte ist signiert, aber ihre Einträge passen nicht zum signierten Verlauf. Bewahren Sie sie auf und legen Sie sie der Gemeinschaft zur Prüfung vor.',
  CaseFileContradicts:
    'Die Akte ist signiert, aber ihre Einträge führen nicht zum genannten Ergebnis. Ein Eintrag fehlt, oder das Ergebnis ist falsch. Bewahren Sie die Akte auf und legen Sie sie der Gemeinschaft zur Prüfung vor.',
};

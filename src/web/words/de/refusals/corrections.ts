// The refusals of src/custody/corrections, in German.
export const corrections = {
  NoEntryToCorrect:
    'Diesen Eingang, Abgang oder Fund gibt es bei diesem Posten nicht. Wählen Sie einen seiner Einträge. ' +
    'Bei einem Teil korrigieren Sie den ursprünglichen Posten, bei Verarbeitetem den Durchlauf.',
  MayNotCorrect:
    'Sie können diesen Eintrag nicht korrigieren. Wenden Sie sich an das Lager oder an die Stelle, die den Posten damals hatte.',
  EntrySaysSoAlready: 'Diese Menge steht schon im Eintrag. Geben Sie die richtige Menge ein.',
  StrikingOutNeedsReason:
    'Ein Eintrag lässt sich nur mit Begründung streichen. Schreiben Sie, warum er nicht in die Bücher gehört.',
  RecoveryCannotGrow:
    'Eine Rückgabe lässt sich nur nach unten korrigieren. Ist mehr zurückgekommen, tragen Sie eine weitere ein.',
  ArrivalTooSmall:
    'Bei dieser Menge wäre nichts angenommen worden. Geben Sie alles an, was ankam, auch einen abgelehnten Teil.',
  CorrectionBlocked:
    'Spätere Vorgänge stehen dieser Korrektur im Weg. Korrigieren Sie diese zuerst oder machen Sie sie rückgängig.',
  NoSuchCorrection:
    'Diese Korrektur wurde nicht gefunden. Prüfen Sie den Link oder sehen Sie auf der Seite des Postens nach.',
  CorrectionSettled: 'Diese Korrektur ist nicht mehr offen. Laden Sie die Seite neu, um den Stand zu sehen.',
  CorrectionOvertaken:
    'Der Eintrag wurde inzwischen korrigiert. Lehnen Sie diese Korrektur ab und prüfen Sie den Eintrag erneut.',
  MayNotSecondCorrection:
    'Diese Korrektur muss eine zweite Person prüfen. Auf der Seite der Korrektur steht, wer das kann.',
  NoCorrectionToAcknowledge: 'Diese Korrektur wartet nicht auf Ihre Kenntnisnahme. Sie müssen nichts weiter tun.',
  NameTaken: 'Dieser Name ist schon vergeben. Wählen Sie einen, der beide unterscheidet.',
  MayNotRename: 'Sie können diesen Namen nicht berichtigen. Bitten Sie Lager oder Verwaltung darum.',
  MayNotCorrectSource:
    'Die Herkunft können nur Lagerhalter berichtigen oder wer die Ladung eingetragen hat. Bitten Sie eine dieser Personen.',
  NotALoad:
    'Dieser Posten wurde nicht als Ladung angenommen. Berichtigen Sie die Herkunft bei der Ladung, aus der er stammt.',
};

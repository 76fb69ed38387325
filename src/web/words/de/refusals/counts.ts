// The refusals of src/custody/counts, in German.
export const counts = {
  NothingCounted:
    'Es wurde kein Posten gezählt. Tragen Sie mindestens eine Menge ein, oder 0, wenn nichts mehr da ist.',
  NotAtCountedPlace:
    'Laut Büchern lag dieser Posten bei der Zählung nicht an diesem Ort. Prüfen Sie Ort und Zeit, oder lassen Sie ihn aus.',
  CountTooOld:
    'Dieser Posten hat sich seit der Zählung zu oft geändert, um beides zu vergleichen. Zählen Sie ihn erneut.',
  NoDifferenceWaiting:
    'Diese Differenz wartet nicht auf eine Bestätigung. Laden Sie die Seite neu, um den Stand zu sehen.',
  MayNotReviewCount:
    'Eine große Differenz prüft jemand aus dem Lager, der nicht selbst gezählt hat. Gibt es niemanden, fragen Sie die Verwaltung.',
};

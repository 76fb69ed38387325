// The refusals of src/custody/tickets, in German.
export const tickets = {
  MayNotTakeInFile: 'Nur das Lager kann eine Datei einlesen. Geben Sie die Datei jemandem aus dem Lager.',
  InvalidTicketFile:
    'Einige Zeilen sind nicht lesbar. Nichts wurde gebucht. Korrigieren Sie sie und laden Sie die Datei erneut hoch.',
  TicketFileUnclear: 'Diese Datei lässt Fragen offen. Nichts wurde gebucht. Senden Sie sie mit Ihren Antworten erneut.',
  TicketFileTooLarge:
    'Diese Datei ist zu groß. Möglich sind 20.000 Zeilen und 4 MiB. Exportieren Sie einen kürzeren Zeitraum.',
  TicketFileIncomplete: 'Nur ein Teil der Datei ist angekommen. Nichts wurde gebucht. Laden Sie sie erneut hoch.',
};

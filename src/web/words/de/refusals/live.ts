// The refusals of src/live, in German.
export const live = {
  NothingToReportOn:
    'Diese Veranstaltung oder dieser Vorfall wurde nicht gefunden. Eröffnen Sie die Live-Seite auf deren eigener Seite.',
  NoSuchLivePage: 'Diese Live-Seite wurde nicht gefunden. Prüfen Sie den Link oder suchen Sie in der Liste.',
  LivePageAlreadyOpen: 'Diese Live-Seite ist schon eröffnet. Sie können jetzt darauf schreiben.',
  LivePageHasEnded: 'Diese Live-Seite ist beendet. Eröffnen Sie sie wieder, wenn es mehr zu berichten gibt.',
  EmptyLiveLine: 'Die Meldung ist leer. Schreiben Sie etwas oder fügen Sie ein Foto hinzu.',
  NoSuchLiveLine: 'Diese Meldung wurde schon entfernt. Sie müssen nichts tun.',
};

// The refusals of src/documentaries, in German.
export const documentaries = {
  NoSuchDocumentary:
    'Diese Dokumentation wurde nicht gefunden. Vielleicht wurde sie zurückgezogen. Sehen Sie in der Liste nach.',
  DocumentaryEmpty:
    'Eine Dokumentation braucht eine Geschichte oder einen Zeitraum. Wählen Sie eine Geschichte oder geben Sie den ersten und den letzten Tag an.',
  PeriodUnclear:
    'Ein Zeitraum braucht einen ersten Tag und einen letzten, der nicht davor liegt. Korrigieren Sie die Tage oder lassen Sie beide leer.',
  ChapterNotPublished:
    'Eine dieser Geschichten ist nicht veröffentlicht. Veröffentlichen Sie sie zuerst oder lassen Sie sie weg.',
  DocumentaryTooLarge:
    'Diese Dokumentation enthält mehr als 3 GiB an Bildern, Ton und Film. Bitten Sie die Chronik, sie aufzuteilen.',
  PeriodTooLong: 'In diesen Zeitraum fallen mehr als 500 Abstimmungen. Bitten Sie die Chronik, ihn zu verkürzen.',
  TooManyDownloads: 'Gerade werden zu viele Dokumentationen heruntergeladen. Versuchen Sie es in einer Minute erneut.',
};

// The refusals of src/media, in German.
export const media = {
  NotAChronicler:
    'Das können nur Chronisten oder, solange es keine gibt, Verwalter. Fragen Sie eine dieser Personen oder schlagen Sie sich selbst für die Chronik vor.',
  PicturesNotPublic:
    'Die Satzung erlaubt nicht, Bilder, Ton oder Film zu veröffentlichen. Jedes Mitglied kann vorschlagen, diese Regel zu ändern.',
  MediumNotSupported:
    'Diese Datei ist beschädigt oder lässt sich nicht veröffentlichen. Nehmen Sie JPEG, PNG oder WebP für Bilder, MP3, M4A, Ogg oder WAV für Ton und MP4, MOV oder WebM für Filme.',
  HeicNotSupported:
    'HEIC-Bilder lassen sich nicht veröffentlichen. Speichern Sie das Bild zuerst als JPEG. Wählen Sie es auf dem iPhone aus der Fotomediathek statt aus „Dateien“.',
  PictureTooLarge: 'Dieses Bild hat mehr als 65 Megapixel. Speichern Sie zuerst eine kleinere Kopie.',
  NoSuchMedium:
    'Dieses Bild oder diese Aufnahme wurde nicht gefunden. Prüfen Sie den Link oder fügen Sie die Datei noch einmal hinzu.',
  MediumNotDescribed:
    'Dieses Bild oder diese Aufnahme hat noch keine Beschreibung. Beschreiben Sie die Datei und geben Sie an, wer einverstanden ist.',
  MediumIsWithdrawn: 'Dieses Bild oder diese Aufnahme wurde zurückgezogen und kann nicht wieder veröffentlicht werden.',
  RangeBeyondFile: 'Der angefragte Abschnitt liegt hinter dem Ende der Datei. Laden Sie die ganze Datei.',
  MediaStoreUnavailable:
    'Bilder und Aufnahmen lassen sich gerade nicht speichern oder lesen. Versuchen Sie es später noch einmal.',
};

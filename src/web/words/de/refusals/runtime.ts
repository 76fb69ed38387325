// The refusals of src/runtime, in German.
export const runtime = {
  IdempotencyKeyReused:
    'Sie haben dieses Formular schon mit anderen Angaben gesendet. Ist dies ein weiterer Eintrag? Dann senden Sie es noch einmal. Der erste bleibt bestehen.',
  NothingToDo:
    'Das würde nichts ändern. Vielleicht ist es schon erledigt. Laden Sie die Seite neu, um den Stand zu sehen.',
  StreamChanged:
    'Das wurde geändert, nachdem Sie das Formular geöffnet hatten: von jemand anderem oder in einem anderen Tab. Ihre Fassung ist noch nicht gespeichert.',
  KeyDestroyed:
    'Die Daten dieser Person wurden gelöscht. Um wieder mitzumachen, braucht sie eine neue Einladung und ein neues Konto.',
  CommandTooLarge: 'Das ist zu viel für einen Schritt: Die Grenze liegt bei 900 KiB. Kürzen oder teilen Sie es.',
  TooMuchContention:
    'Der Dienst bearbeitet zu viele solche Anfragen zugleich. Nichts wurde ausgeführt. Versuchen Sie es gleich noch einmal.',
  LogUnavailable:
    'Der Dienst kann gerade nicht speichern. Nichts wurde festgehalten. Versuchen Sie es gleich noch einmal. ' +
    'Bleibt es dabei, sagen Sie es dem Betreiber.',
  OutcomeUnknown:
    'Es ist noch unklar, ob das gespeichert wurde. Senden Sie dasselbe Formular noch einmal. Es wird nicht doppelt ausgeführt.',
  ClockUntrusted:
    'Der Dienst pausiert zum Schutz der Fristen, weil seine Uhr falsch gehen könnte. Versuchen Sie es in einer Minute wieder. ' +
    'Bleibt es dabei, sagen Sie es dem Betreiber.',
  PositionBeyondHead:
    'So weit reicht die Aufzeichnung noch nicht. Wählen Sie einen früheren Stand, oder versuchen Sie es später.',
  ViewLagging: 'Der Dienst verarbeitet noch die letzten Änderungen. Versuchen Sie es gleich noch einmal.',
  ShuttingDown: 'Der Dienst wird gerade beendet. Versuchen Sie es, sobald er wieder läuft.',
  InvalidCursor: 'Dieser Link zur nächsten Seite passt nicht zur Liste. Beginnen Sie wieder auf der ersten Seite.',
};

// The refusals of src/http, in German.
export const http = {
  SignInLapsed:
    'Sie haben die Anmeldung vor zu langer Zeit oder in einem anderen Browser begonnen. Fangen Sie noch einmal an.',
  SignInDeclined:
    'Sie sind nicht angemeldet, weil der Zugriff beim Anmeldedienst abgelehnt wurde. Versuchen Sie es erneut, und stimmen Sie zu.',
  AccountNotTaken:
    'Dieses Konto wurde ersetzt oder gehört dem Betreiber. Melden Sie sich mit Ihrem aktuellen persönlichen Konto an.',
  IssuerUnfit:
    'So kann sich gerade niemand anmelden, weil etwas falsch eingerichtet ist. ' +
    'Sagen Sie es der Person, die diesen Dienst betreibt: In seinem Protokoll steht, was.',
  MalformedRequest:
    'In der Anfrage fehlt etwas, oder eine Angabe ist ungültig. Prüfen Sie die Adresse und Ihre Eingaben.',
  NotJson:
    'Die gesendeten Daten sind nicht lesbar. Entfernen Sie ungültige Zeichen und reservierte Feldnamen, und senden Sie sie erneut.',
  ListTooLong: 'Eine Liste hat zu viele Einträge. Kürzen Sie sie.',
  NestedTooDeeply: 'Die gesendeten Daten sind zu tief verschachtelt. Was möglich ist, steht in /openapi.json.',
  IdempotencyKeyRequired:
    'Der Anfrage fehlt die Kennung, die doppeltes Ausführen verhindert. Laden Sie das Formular neu.',
  InvalidIdempotencyKey: 'Die Kennung der Anfrage ist ungültig. Laden Sie das Formular neu.',
  InvalidPrecondition: 'If-Match ist ungültig. Senden Sie das erhaltene ETag mit Anführungszeichen: "4711".',
  InvalidAsOf: 'Der Zeitpunkt in asOf ist ungültig. Schreiben Sie 4711, 2026-03-02 oder 2026-03-02T10:00:00+01:00.',
  InvalidWaitFor: 'Der Wert von waitFor ist ungültig. Geben Sie eine ganze Zahl ab 1 an.',
  InvalidLastEventId: 'Last-Event-ID ist ungültig. Senden Sie die Nummer des zuletzt empfangenen Ereignisses.',
  InstantInFuture: 'Dieser Zeitpunkt liegt in der Zukunft. Wählen Sie einen früheren.',
  NoDryRun:
    'Dafür gibt es keinen Probelauf, und nichts wurde ausgeführt. Senden Sie die Anfrage ohne Probe, wenn Sie so weit sind.',
  TokenRequired: 'Sie sind nicht angemeldet. Melden Sie sich zuerst an.',
  InvalidToken: 'Ihre Anmeldung ist abgelaufen oder gilt hier nicht. Melden Sie sich neu an.',
  ForeignOrigin: 'Das kam nicht von unserer eigenen Seite. Öffnen Sie die Seite hier und senden Sie es noch einmal.',
  NotLinked:
    'Ihr Konto gehört nicht zu dieser Gemeinschaft. ' +
    'Bitten Sie die Verwaltung um eine Einladung, oder warten Sie, bis Ihr neuer Zugang gilt.',
  RoleRequired: 'Dafür fehlt Ihnen die Berechtigung. Fragen Sie die Verwaltung, wer Ihnen helfen kann.',
  NotRepresentative: 'Sie vertreten diesen Partner zurzeit nicht. Bitten Sie die Verwaltung, Sie zu benennen.',
  OperatorOnly: 'Das kann nur der Betreiber des Dienstes. Wenden Sie sich an ihn.',
  LocalIssuerOff: 'Dieser Dienst nutzt einen externen Anmeldedienst. Ihr Token bekommen Sie dort.',
  RefusedToAll: 'Auf diese Adresse hat niemand Zugriff. Hat ein Link Sie hergeführt, sagen Sie es dem Betreiber.',
  NotFound: 'Das gibt es nicht, oder Sie dürfen es nicht sehen. Prüfen Sie die Adresse und ob Sie angemeldet sind.',
  NoSuchRoute: 'Unter dieser Adresse gibt es nichts. Prüfen Sie die Schreibweise.',
  MethodNotAllowed: 'Diese Adresse nimmt diese HTTP-Methode nicht an. Was möglich ist, steht in /openapi.json.',
  TooManyRows:
    'Die Liste hat mehr als 100.000 Zeilen und ist zu lang für eine Tabelle. Filtern Sie sie, oder lesen Sie sie seitenweise.',
  TooSlow: 'Die Übertragung hat zu lange gedauert. Prüfen Sie Ihre Verbindung, und versuchen Sie es erneut.',
  TooLarge: 'Das Gesendete ist zu groß. Wählen Sie eine kleinere Datei, oder kürzen Sie den Text.',
  HeadersTooLarge:
    'Die Kopfzeilen der Anfrage sind zu groß. Kürzen Sie die Adresse, oder löschen Sie die Cookies dieser Website.',
  UnsupportedMediaType:
    'Diese Adresse nimmt dieses Datenformat nicht an. Laden Sie das Formular neu, und senden Sie es noch einmal.',
  RebuildUnderWay: 'Die Ansichten werden schon neu aufgebaut. Warten Sie, bis das fertig ist.',
  ClockMovesForward: 'Die Uhr lässt sich nur vorstellen. Wählen Sie einen späteren Zeitpunkt.',
  TooManyRequests:
    'Von Ihnen oder aus Ihrem Netz kamen zu viele Anfragen. Warten Sie etwas, und versuchen Sie es dann noch einmal.',
  TooManyListeners:
    'Weitere Live-Verbindungen sind gerade nicht möglich. Schließen Sie unnötige Tabs, oder versuchen Sie es später.',
  IssuerUnavailable:
    'Der Dienst, bei dem Sie Ihr Konto haben, antwortet gerade nicht. Versuchen Sie es in ein paar Minuten noch einmal.',
  Unavailable:
    'Der Dienst kann gerade nicht antworten. Versuchen Sie es gleich noch einmal. Bleibt es dabei, sagen Sie es dem Betreiber.',
};

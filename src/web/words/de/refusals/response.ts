// The refusals of src/incidents/response, in German.
export const response = {
  MayNotRespond:
    'Nur Mitglieder mit vollen Rechten können an einem Vorfall mitarbeiten. Sagen Sie einem Mitglied, was Sie wissen.',
  CountdownInThePast: 'Dieser Zeitpunkt ist schon vorbei. Wählen Sie einen späteren.',
  NoCountdownRunning: 'Bei diesem Vorfall läuft kein Countdown. Sie müssen nichts tun.',
  TooManyTasks:
    'Dieser Vorfall hat schon 100 unerledigte Aufgaben. Schließen Sie einige ab, bevor Sie weitere hinzufügen.',
  NoSuchTask: 'Diese Aufgabe wurde nicht gefunden. Suchen Sie sie auf der Seite des Vorfalls.',
  TaskFinished: 'Diese Aufgabe ist schon erledigt. Wenn noch etwas zu tun ist, fügen Sie eine neue hinzu.',
  TaskTaken: 'Diese Aufgabe hat schon jemand übernommen. Auf der Seite des Vorfalls sehen Sie, was noch offen ist.',
  NotYourTask:
    'Diese Aufgabe liegt gerade nicht bei Ihnen. War Ihre Meldung überfällig, ist sie wieder offen. Übernehmen Sie sie auf der Seite des Vorfalls erneut, oder markieren Sie sie als erledigt.',
  NoTaskOverdue: 'Keine Meldung ist überfällig. Der Dienst erledigt das automatisch.',
};

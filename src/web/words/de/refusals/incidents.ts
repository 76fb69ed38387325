// The refusals of src/incidents, in German.
export const incidents = {
  NoSuchIncident: 'Dieser Vorfall wurde nicht gefunden. Prüfen Sie den Link oder suchen Sie in der Liste der Vorfälle.',
  IncidentOver: 'Dieser Vorfall ist abgeschlossen. Wenn wieder etwas nicht stimmt, lösen Sie einen neuen Alarm aus.',
  MayNotRaiseAlarm:
    'Nur Mitglieder, deren Rechte nicht ruhen, können Alarm auslösen. Sagen Sie sofort einem Mitglied Bescheid. Wenn jemand in Gefahr ist, wählen Sie den Notruf.',
  NoSuchSite: 'Dieser Ort oder diese Anlage wurde nicht gefunden. Wählen Sie aus der Liste.',
  EmptyNote: 'Die Notiz ist leer. Schreiben Sie etwas oder fügen Sie ein Foto hinzu.',
  MayNotCloseIncident:
    'Nur Lagerhalter, Verwalter, Wächter und die Kontaktpersonen des Ortes können einen Vorfall abschließen. Notieren Sie, was Sie wissen, und fragen Sie eine dieser Personen.',
  MayNotPrepareAlarms:
    'Nur Lagerhalter und Verwalter können Alarmpläne und die Notrufnummer ändern. Fragen Sie eine dieser Personen.',
  ContactNotAMember: 'Eine der Kontaktpersonen ist kein Mitglied, oder ihre Rechte ruhen. Wählen Sie jemand anderen.',
};

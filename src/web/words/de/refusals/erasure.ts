// The refusals of src/erasure, in German.
export const erasure = {
  NobodyToErase: 'Diese Person ist hier nicht bekannt. Prüfen Sie den Link oder suchen Sie in der Mitgliederliste.',
  AlreadyErased: 'Die Daten dieser Person wurden schon gelöscht. Sie müssen nichts tun.',
  ErasureAlreadyRequested: 'Diese Löschung wurde schon verlangt. Sie wartet auf die Verwaltung.',
  ErasureNotRequested:
    'Niemand verlangt diese Löschung. Vielleicht wurde die Anfrage zurückgezogen oder abgelehnt. Laden Sie die Seite neu.',
  StillAMember:
    'Diese Person ist noch Mitglied. Mitglieder verlangen die Löschung selbst, auf ihrer eigenen Seite. Wer das nicht kann, muss zuerst gestrichen werden.',
  StillApplying: 'Diese Person hat die Aufnahme beantragt. Lehnen Sie den Antrag zuerst in der Mitgliederliste ab.',
  StillRepresenting: 'Diese Person vertritt noch eine Organisation. Beenden Sie das zuerst auf deren Seite.',
};

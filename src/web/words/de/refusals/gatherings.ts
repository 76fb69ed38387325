// The refusals of src/gatherings, in German.
export const gatherings = {
  MayNotPlanGathering: 'Nur Mitglieder können eine Veranstaltung planen. Bitten Sie ein Mitglied, sie einzutragen.',
  NoSuchGathering: 'Diese Veranstaltung wurde nicht gefunden. Prüfen Sie den Link oder suchen Sie in der Liste.',
  NotAnOrganiser:
    'Das können nur die Organisatoren. Fragen Sie die Person, die es angelegt hat, einen Verwalter oder einen Lagerhalter.',
  GatheringOver: 'Diese Veranstaltung ist vorbei oder wurde abgesagt. Planen Sie stattdessen eine neue.',
  GatheringEndsTooEarly: 'Das Ende muss nach dem Beginn und in der Zukunft liegen. Prüfen Sie die Daten.',
  GatheringTooLong: 'Eine Veranstaltung kann höchstens 31 Tage dauern. Prüfen Sie die Daten oder planen Sie mehrere.',
  ItemOutsideGathering:
    'Jeder Programmpunkt muss innerhalb der Veranstaltung liegen und nach seinem Beginn enden. Prüfen Sie die Zeiten im Programm.',
  NoSuchGatheringSite: 'Diese Anlage oder dieser Ort wurde nicht gefunden. Wählen Sie etwas anderes oder nichts.',
  TooManyAnnouncements: 'Es gibt schon 10 Hinweise. Entfernen Sie einen, der überholt ist.',
  NoSuchAnnouncement: 'Dieser Hinweis wurde schon entfernt. Sie müssen nichts tun.',
};

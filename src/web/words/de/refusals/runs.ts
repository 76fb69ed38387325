// The refusals of src/custody/runs, in German.
export const runs = {
  NoSuchFacility: 'Diese Anlage wurde nicht gefunden. Wählen Sie eine aus der Liste.',
  MayNotManageFacility:
    'Sie können diese Anlage nicht ändern. Bitten Sie die Verwaltung oder die Vertretung der Anlage.',
  FacilityStateOutOfOrder: 'Dieser Zustand kann nicht auf den jetzigen folgen. Wählen Sie einen anderen.',
  FacilityNotInUse: 'Diese Anlage ist nicht in Betrieb. Wählen Sie eine andere, oder lassen Sie sie in Betrieb nehmen.',
  FacilityDoesNotTake:
    'Diese Anlage nimmt das Material nicht an. Wählen Sie eine andere, oder ändern Sie ihre Angaben.',
  MoreThanFits: 'So viel fasst diese Anlage nicht. Prüfen Sie die Mengen, oder erfassen Sie mehrere Durchläufe.',
  NoSuchRecipe: 'Dieses Rezept hat die Anlage nicht. Wählen Sie ein anderes oder keines.',
  TooManyRecipes: 'Diese Anlage hat schon 50 Rezepte. Mustern Sie eines aus.',
  MayNotRun:
    'Nur Lagerhalter und die Vertretung dieser Anlage können Durchläufe erfassen oder korrigieren. Bitten Sie eine dieser Personen.',
  NotAtFacility: 'Einer dieser Posten liegt nicht bei der Anlage. Übergeben Sie ihn ihr zuerst.',
  InputsOfSeveralOwners: 'Diese Posten haben verschiedene Eigentümer. Erfassen Sie je Eigentümer einen Durchlauf.',
  RunIsIncomplete: 'Ein Durchlauf braucht einen Einsatz und ein Erzeugnis oder einen Verlust. Ergänzen Sie die Mengen.',
  MassNeeded: 'Für die Bilanz brauchen auch Stückzahlen und Volumen ein Gewicht. Tragen Sie es ein.',
  MassContradictsQuantity: 'Menge und Gewicht widersprechen sich. Geben Sie ein Gewicht nur bei Stück und Volumen an.',
  MoreOutThanIn:
    'Erzeugnisse und Verluste wiegen mehr als der Einsatz. Prüfen Sie die Mengen, und erfassen Sie Zusätze als Posten.',
  NoSuchRun: 'Dieser Durchlauf wurde nicht gefunden. Suchen Sie auf der Seite der Anlage.',
  RunStruckOut: 'Dieser Durchlauf wurde gestrichen. Erfassen Sie einen neuen.',
  NotPartOfRun: 'Dieser Posten gehört nicht zum Durchlauf. Streichen Sie den Durchlauf, und erfassen Sie ihn neu.',
  RunUnchanged: 'Diese Korrektur ändert nichts. Ändern Sie eine Menge, oder streichen Sie den Durchlauf.',
  RunIsBuiltOn:
    'Ein Posten wurde inzwischen zusammengelegt oder verbraucht. Holen Sie ihn zurück, oder korrigieren Sie erst das.',
  RaiseOneLotAtATime:
    'Mehrere dieser Posten zählen zum selben Kontingent oder Anteil. Erhöhen Sie je Korrektur nur einen davon.',
  RunCorrectionWaits: 'Eine andere Korrektur wartet noch. Lassen Sie sie bestätigen, oder verwerfen Sie sie.',
  NothingWaitsOnRun: 'Hier wartet nichts mehr. Laden Sie die Seite neu.',
  NotASecondForRun:
    'Das braucht eine zweite Person. Bitten Sie einen anderen Lagerhalter oder, falls es keinen gibt, die Verwaltung.',
};

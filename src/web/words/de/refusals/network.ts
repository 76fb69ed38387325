// The refusals of src/network, in German.
export const network = {
  MayNotMarkGates: 'Nur Lagerhalter und Verwalter können Tore markieren. Wenden Sie sich an eine dieser Personen.',
  NotOurPlace:
    'Dieser Ort gehört Außenstehenden. Wählen Sie einen Ort der Gemeinschaft, einer Anlage oder eines Mitglieds.',
  NoSuchLabel:
    'Kein Posten und kein Behälter hat dieses Etikett. Prüfen Sie die Nummer des Postens oder den Namen des Behälters. Stimmt die Angabe, fragen Sie einen Lagerhalter, bevor Sie die Ladung durchlassen.',
  LabelNotUnique: 'Mehrere Posten oder Behälter haben diese Nummer oder diesen Namen. Scannen Sie das Etikett.',
};

// The refusals of src/custody/intake, in German.
export const intake = {
  ImprobableLoad:
    'Diese Menge ist für eine Ladung unwahrscheinlich. Prüfen Sie Waage und Einheit. Stimmt die Menge, bestätigen Sie sie.',
  TareNeedsMass: 'Eine Tara gibt es nur bei Gewichten. Wählen Sie Kilogramm oder Tonnen, oder lassen Sie die Tara weg.',
  TareTooHeavy:
    'Die Waage zeigt nicht mehr als das Leergewicht. Prüfen Sie die Anzeige und den gewählten Behälter oder Wagen.',
  NoSuchTare:
    'Dieser Behälter oder Wagen steht nicht in der Liste. Vielleicht wurde er entfernt oder neu gewogen. Laden Sie die Liste neu.',
  NoSuchMatter: 'Dieser offene Fall wurde nicht gefunden. Prüfen Sie den Link, oder suchen Sie ihn in der Liste.',
  MatterResolvedAlready: 'Dieser Fall ist schon geklärt. Laden Sie die Seite neu, um zu sehen, wie.',
};

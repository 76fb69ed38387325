// The refusals of src/calls-for-help, in German.
export const callsForHelp = {
  MayNotCallForHelp: 'Nur Mitglieder können um Hilfe bitten. Wenden Sie sich an ein Mitglied.',
  NothingToHelpWith:
    'Um Hilfe bitten kann man nur bei einem offenen Vorfall, einer Veranstaltung oder einem Aufruf, der noch läuft. Beginnen Sie auf der jeweiligen Seite.',
  NoSuchCall: 'Dieser Hilferuf wurde nicht gefunden. Prüfen Sie, ob der Link vollständig ist.',
  CallEnded: 'Dieser Hilferuf ist beendet. Es wird nichts mehr gebraucht.',
  CallEndsTooEarly: 'Der Zeitpunkt, bis zu dem Hilfe gebraucht wird, ist schon vorbei. Wählen Sie einen späteren.',
  NoSuchNeed: 'Das gehört nicht zum Bedarf. Vielleicht wurde der Hilferuf geändert. Sehen Sie noch einmal nach.',
  NeedHasPledges:
    'Ein Bedarf mit Zusagen kann nicht entfallen. Senken Sie die Menge oder entfernen Sie zuerst die Zusagen.',
  EnoughPledged: 'Davon gibt es inzwischen genug. Vielen Dank. Sehen Sie bitte nach, was sonst noch fehlt.',
  PledgeTooLarge: 'Sie bieten mehr an, als gebraucht wird. Geben Sie höchstens die Menge ein, die noch fehlt.',
  PledgeNotInTime:
    'Dieser Zeitpunkt ist vorbei oder liegt nach dem Ende des Hilferufs. Wählen Sie eine Zeit, zu der noch Hilfe gebraucht wird.',
  HelperNeedsName: 'Die Organisatoren brauchen einen Namen, um zu wissen, wer kommt. Der Vorname genügt.',
  TooManyPledges: 'Dieser Hilferuf kann keine weiteren Zusagen annehmen. Bitte sprechen Sie mit den Organisatoren.',
  NoSuchPledge: 'Diese Zusage wurde nicht gefunden. Vielleicht wurde sie zurückgezogen oder entfernt.',
  PledgeArrivedAlready:
    'Diese Zusage ist schon als angekommen eingetragen. Falls das nicht stimmt, können die Organisatoren sie entfernen.',
};

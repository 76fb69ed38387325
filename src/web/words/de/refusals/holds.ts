// The refusals about holds, in German.
export const holds = {
  LotOnHold:
    'Dieser Posten ist wegen eines Vorfalls sichergestellt und darf nur umgelagert oder gezählt werden. Warten Sie das Ende ab, oder bitten Sie die Verwaltung um Aufhebung.',
  NoHolds: 'Die Satzung erlaubt keine Sicherstellung. Jedes Mitglied kann beantragen, diese Regel zu ändern.',
  MayNotOrderHold: 'Nur Lagerhalter und Wächter können Posten sicherstellen. Wenden Sie sich an sie.',
  HoldNeedsPlace:
    'Dieser Vorfall hat keinen Ort und damit keine Posten. Lösen Sie dort Alarm aus, wo die Posten liegen.',
  OnHoldAlready: 'Die Posten an diesem Ort sind schon sichergestellt. Laden Sie die Seite neu, um zu sehen, bis wann.',
  HoldNeedsVote:
    'Die Posten an diesem Ort wurden vor weniger als 30 Tagen sichergestellt. Eine Wiederholung braucht eine Abstimmung. Sie können sie auf der Seite des Vorfalls beantragen.',
  NoSuchHold:
    'Diese Sicherstellung wurde nicht gefunden. Vielleicht gibt es eine neuere. Sehen Sie auf der Seite des Vorfalls nach.',
  MayNotLiftHold: 'Nur die Verwaltung kann eine Sicherstellung aufheben. Wenden Sie sich an sie.',
  HoldOver: 'Diese Sicherstellung ist schon beendet. Sie müssen nichts tun.',
};

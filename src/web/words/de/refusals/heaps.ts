// The refusals of src/custody/heaps, in German.
export const heaps = {
  NotYoursToUse:
    'Dieser Posten gehört jemand anderem, Sie dürfen ihn nicht verbrauchen oder entsorgen. Geben Sie ihn zurück, dann kann er Ihnen übereignet werden.',
  DisposalNeedsCode:
    'Zu einer Entsorgung gehört das Verfahren. Wählen Sie den Code vom Begleitschein, etwa R3 oder D10.',
  CodeIsForDisposal:
    'Nur eine Entsorgung hat einen Verfahrenscode. Lassen Sie ihn weg oder buchen Sie eine Entsorgung.',
  LossNeedsReason:
    'Verlorenes oder entwendetes Material braucht eine Erklärung. Schreiben Sie, was Sie darüber wissen.',
  NothingIsMissing:
    'Aus diesem Posten fehlt nichts, was seinem Eigentümer entwendet wurde. Buchen Sie einen Fund oder nehmen Sie einen neuen Posten an.',
  MoreThanWasTaken:
    'Das ist mehr, als fehlt. Geben Sie höchstens die fehlende Menge an und buchen Sie den Rest als Fund.',
  PlaceIsInOtherHands:
    'An diesem Ort wäre der Posten in fremden Händen. Bieten Sie ihn stattdessen an oder wählen Sie einen anderen Ort.',
  LotIsThereAlready: 'Der Posten liegt schon an diesem Ort. Wählen Sie einen anderen oder lassen Sie ihn dort.',
};

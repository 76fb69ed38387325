// The refusals of src/custody/containers, in German.
export const containers = {
  NoSuchContainer: 'Dieser Behälter wurde nicht gefunden. Prüfen Sie den Link, oder suchen Sie ihn in der Liste.',
  NoLotChosen: 'Es ist kein Posten ausgewählt. Wählen Sie mindestens einen.',
  ContainerIsEmpty: 'Dieser Behälter ist leer. Packen Sie einen Posten hinein, bevor Sie ihn anbieten.',
  ContainerIsFull:
    'Ein Behälter fasst höchstens 200 Posten. Legen Sie Posten zusammen, oder nehmen Sie einen weiteren Behälter.',
  NotInContainer: 'Dieser Posten ist nicht in diesem Behälter. Laden Sie die Seite neu, um den Inhalt zu sehen.',
  ContainerHasOneHolder:
    'Alle Posten eines Behälters müssen in derselben Hand sein. Übergeben Sie den Posten zuerst, oder packen Sie ihn getrennt.',
  ContainerOfferBroken:
    'Für einen Posten ist das Angebot beendet, und ein Behälter wird nur ganz angenommen. Lehnen Sie ab, und bitten Sie um ein neues.',
  LotMustTravelAlone:
    'Dieser Posten würde auf ein Kontingent oder einen Anteil angerechnet. Er muss ausgepackt und einzeln angeboten werden.',
};

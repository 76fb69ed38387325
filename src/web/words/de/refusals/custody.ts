// The refusals of src/custody, in German.
export const custody = {
  ReviewedAlready:
    'Der Bestand wurde schon an diesem Protokoll geprüft. Der Dienst erledigt das selbst, Sie müssen nichts tun.',
  NothingToPreview: 'Für diesen Antrag gibt es keine Vorschau. Wählen Sie einen, der ein Protokoll einführt.',
  TakingNotReserved:
    'Die Menge ließ sich im Kontingent nicht reservieren. Vielleicht war eine andere Übergabe schneller. ' +
    'Prüfen Sie den Rest, und versuchen Sie es erneut.',
  NothingToReserve:
    'Es gibt nichts zu reservieren oder abzurechnen. Der Dienst erledigt das selbst, Sie müssen nichts tun.',
  NotTheParty:
    'Sie können für diesen Partner nicht berichten. Das muss er selbst tun oder seine Vertretung für Übergaben. Für Partner ohne Konto berichtet ein Lagerhalter.',
  NothingToReport:
    'Nach dieser Klausel schuldet der Partner keinen Bericht. Prüfen Sie Partner, Protokoll und Klausel.',
  NothingToJudge: 'Für diesen Posten ist keine Frist zu prüfen. Der Dienst erledigt das selbst, Sie müssen nichts tun.',
  MaterialAlreadyRegistered:
    'Im Katalog steht schon ein Material mit diesem Code. Verwenden Sie es, oder wählen Sie einen anderen Code.',
  NotClassified:
    'Ein Material braucht genau eine Einordnung. Geben Sie für Abfall den sechsstelligen Abfallschlüssel an, sonst eine Produktklasse.',
  NotACataloguer: 'Nur Lager und Verwaltung können den Katalog ergänzen. Wenden Sie sich an sie.',
  HoldingsListedAlready:
    'Die Posten dieser Person sind schon erfasst. Der Dienst erledigt das selbst, Sie müssen nichts tun.',
  NotYourLot: 'Aufgeben können Sie nur eigene Posten, und nur im eigenen Namen. Prüfen Sie, wem der Posten gehört.',
  NoSuchLot: 'Dieser Posten wurde nicht gefunden. Prüfen Sie den Link, oder suchen Sie in der Liste.',
  MayNotTakeIn:
    'Sie können Posten nur als Mitglied für sich oder für eine Anlage erfassen, die Sie vertreten. ' +
    'Bitten Sie sonst jemanden aus dem Lager.',
  NothingThere: 'Ein Posten kann nicht leer sein. Geben Sie eine Menge über null an.',
  PiecesAreWhole: 'Stückzahlen haben keine Nachkommastellen. Geben Sie eine ganze Zahl oder eine andere Einheit an.',
  MethodDoesNotFit:
    'Die Messart passt nicht zur Einheit: Masse wird gewogen, Stücke werden gezählt. ' +
    'Ändern Sie eines davon, oder geben Sie die Menge als geschätzt an.',
  CannotHold:
    'Diese Person oder dieser Partner kann hier kein Material übernehmen. ' +
    'Wählen Sie die Gemeinschaft, ein aktives Mitglied oder einen eingetragenen Partner.',
  NotTheCustodian:
    'Das kann nur, wer den Posten jetzt verwahrt, oder dessen Vertretung. Sehen Sie nach, wer ihn hat, und fragen Sie dort.',
  NotTheOwner: 'Sie können es zur Verwahrung weitergeben, aber nicht verschenken: Es gehört jemand anderem.',
  NotTheRecipient: 'Auf dieses Angebot kann nur der Empfänger oder seine Vertretung antworten. Fragen Sie dort nach.',
  InAnotherName:
    'Sie handeln für einen Partner, der hier nicht zuständig ist. Versuchen Sie es im eigenen Namen oder für den betroffenen Partner.',
  OfferedToItsHolder: 'Der Empfänger hat diesen Posten schon. Wählen Sie jemand anderen.',
  HeldInTrust:
    'Dieser Posten wird für ein Mitglied verwahrt, dessen Mitgliedschaft ausgesetzt ist. ' +
    'Warten Sie, bis die Aussetzung oder die Mitgliedschaft endet.',
  AlreadyOffered: 'Es ist schon jemandem angeboten. Nehmen Sie dieses Angebot zuerst zurück.',
  NoSuchOffer:
    'Dieses Angebot ist nicht offen. Vielleicht ist es beantwortet, zurückgenommen oder abgelaufen. ' +
    'Laden Sie die Seite neu, um den Stand zu sehen.',
  OfferEndsInThePast: 'Diese Frist ist schon vorbei. Wählen Sie eine spätere.',
  OfferExpired:
    'Das Angebot ist abgelaufen, bevor Sie geantwortet haben. Bitten Sie darum, es Ihnen noch einmal anzubieten.',
  CustodyHasMoved: 'Seit dem Angebot ist es in andere Hände gekommen. Fragen Sie dort, wo es jetzt ist.',
  DeniedByProtocol:
    'Ein geltendes Protokoll verbietet das. Lesen Sie in der Klausel nach, was erlaubt ist. Jedes Mitglied kann eine Änderung beantragen.',
  DeniedByBarrier:
    'Eine Sperre hält dieses Material zurück. Warten Sie, bis sie endet. Jedes Mitglied kann beantragen, sie früher aufzuheben.',
  MayNotConfirm:
    'Nur aktive Mitglieder können eine Übergabe bestätigen. Bitten Sie eines mit dem Amt, das die Klausel verlangt.',
  OwnOffer: 'Sie haben es selbst angeboten. Bestätigen muss es jemand anderes.',
  ConfirmedAlready: 'Sie haben diese Übergabe schon bestätigt. Sie müssen nichts weiter tun.',
  MayNotRequest: 'Sie sind nicht benannt, im Namen dieser Partei zu fragen. Bitten Sie die Verwaltung darum.',
  HeldAlready: 'Der Posten ist schon bei Ihnen. Sie brauchen ihn nicht anzufragen.',
  NoSuchRequest: 'Diese Anfrage wurde nicht gefunden. Prüfen Sie den Link, oder suchen Sie in der Liste.',
  RequestSettled: 'Diese Anfrage ist nicht mehr offen. Laden Sie die Seite neu, um den Stand zu sehen.',
  RequestBeingAnswered:
    'Auf diese Anfrage hin wurde es schon angeboten. Beantworten Sie das Angebot, oder nehmen Sie es zuerst zurück.',
  RequestIsForAnother:
    'Diese Anfrage gilt einem anderen Posten oder kommt von jemand anderem. Prüfen Sie Posten und Empfänger.',
  OnlyTheServiceLapses:
    'Dieser Schritt lässt sich nicht von Hand oder vorzeitig auslösen. Der Dienst erledigt das selbst, Sie müssen nichts tun.',
  LotIsEmpty:
    'Von diesem Posten ist nichts mehr übrig. Auf seiner Seite steht, was daraus wurde. Wählen Sie einen anderen.',
  LotIsPacked: 'Dieser Posten liegt in einem Behälter, der nur als Ganzes bewegt wird. Packen Sie ihn zuerst aus.',
  NotEnoughInLot:
    'Laut Buch enthält der Posten weniger. Prüfen Sie die Menge. Wenn das Buch nicht stimmt, berichtigen Sie es zuerst.',
  NothingWouldStay:
    'Das ist der ganze Posten, es gibt also nichts abzuteilen. Geben Sie weniger an, oder verwenden Sie ihn, wie er ist.',
  LotsDoNotMix:
    'Diese Posten lassen sich nicht zusammenlegen. Material, Eigentümer, Verwahrer, Art der Einheit und Nachweismodell müssen gleich sein.',
  LoadBeforeCount:
    'Diese Ladung ist vor der letzten Zählung ihres Haufens datiert. Geben Sie an, ob sie mitgezählt wurde.',
  NotHappenedYet: 'Dieser Zeitpunkt liegt in der Zukunft. Geben Sie an, wann es war, oder lassen Sie die Zeit weg.',
  MayNotAddPlace: 'Sie können für diesen Partner keinen Ort anlegen. Bitten Sie jemanden, der für ihn handelt.',
  NoSuchPlace: 'Diesen Ort gibt es nicht. Wählen Sie einen aus der Liste, oder legen Sie ihn zuerst an.',
};

// The refusals of src/custody/handovers, in German.
export const handovers = {
  NothingAccepted:
    'So bleibt nichts anzunehmen. Prüfen Sie die Mengen. Kam nichts an oder weisen Sie alles zurück, lehnen Sie das Angebot ab.',
  RefusedMoreThanOffered:
    'Sie können nicht mehr zurückweisen, als angeboten wurde. Prüfen Sie die Mengen, oder lehnen Sie das Angebot ab.',
  FarMoreThanOffered:
    'Das ist mehr als das Doppelte der angebotenen Menge. Prüfen Sie Waage und Einheit. ' +
    'Stimmt die Menge, lehnen Sie das Angebot ab und bitten Sie um ein berichtigtes.',
  RefusedPartNeedsReason:
    'Sie haben nicht angegeben, warum Sie einen Teil der Ladung zurückweisen. Nennen Sie einen Grund.',
  NoOpenDifference:
    'Bei dieser Übergabe ist keine Abweichung offen. Vielleicht ist sie schon erklärt. Laden Sie die Seite neu.',
  NotTheGiver:
    'Eine Abweichung kann nur die Seite erklären, die die Ladung abgegeben hat. Bitten Sie dort um eine Antwort.',
  NotYourArrival:
    'Nur der Empfänger einer Ladung kann Fotos nachreichen, nachdem er sie angenommen hat. Bitten Sie ihn darum.',
  PhotoAttachedAlready: 'Dieses Foto gehört schon zur Übergabe. Sie müssen nichts weiter tun.',
  TooManyPhotos: 'Eine Übergabe kann höchstens 10 Fotos haben. Senden Sie die übrigen direkt an den Absender.',
  AskForLotOrMaterial:
    'Eine Anfrage gilt entweder einem Posten oder einer Menge eines Materials. Lassen Sie eines von beiden weg.',
  NotTheRequestedMaterial:
    'Die Anfrage gilt einem anderen Material. Wählen Sie einen Posten des angefragten Materials.',
  OnlyKeepersAnswer:
    'Anfragen an die Gemeinschaft beantwortet nur, wer ihr Material verwahrt. Bitten Sie jemanden mit diesem Amt darum.',
  OnlyKeepersRecord:
    'Eine Übergabe für jemanden ohne Konto können nur Lagerhalter eintragen. Bitten Sie jemanden mit diesem Amt darum.',
  AnswersForItself:
    'Eine Seite dieser Übergabe hat ein Konto und muss den Posten selbst anbieten oder annehmen. Nutzen Sie ein gewöhnliches Angebot.',
  NotOurHandover:
    'Beide Seiten sind Außenstehende, und der Posten gehört nicht uns. Sie können nur eintragen, was uns verlässt, zu uns zurückkommt oder uns gehört.',
};
